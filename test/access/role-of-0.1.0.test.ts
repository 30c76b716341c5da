import t from 'tap';
import builtin from '../../checks/index.ts';
import { groupOf } from '../../src/resources/resource.ts';
import { reaches } from '../../src/results/severity.ts';
import { allowedByDefault, needs, readsOf } from '../../src/runner/plan.ts';
import { worstOf } from '../../src/runner/report.ts';

/**
 * What the role of version 0.1.0 may list, and what a recording of that version holds. `cluster` is the version of the
 * API server.
 */
const lists = `
  cluster configmaps events namespaces nodes persistentvolumeclaims persistentvolumes pods replicationcontrollers resourcequotas
  serviceaccounts services mutatingwebhookconfigurations.admissionregistration.k8s.io
  validatingwebhookconfigurations.admissionregistration.k8s.io apiservices.apiregistration.k8s.io controllerrevisions.apps
  daemonsets.apps deployments.apps replicasets.apps statefulsets.apps horizontalpodautoscalers.autoscaling
  verticalpodautoscalers.autoscaling.k8s.io cronjobs.batch jobs.batch certificatesigningrequests.certificates.k8s.io
  leases.coordination.k8s.io felixconfigurations.crd.projectcalico.org endpointslices.discovery.k8s.io nodes.metrics.k8s.io
  ingresses.networking.k8s.io poddisruptionbudgets.policy clusterrolebindings.rbac.authorization.k8s.io
  clusterroles.rbac.authorization.k8s.io rolebindings.rbac.authorization.k8s.io roles.rbac.authorization.k8s.io
  csidrivers.storage.k8s.io csinodes.storage.k8s.io storageclasses.storage.k8s.io volumeattachments.storage.k8s.io`;

t.test('with the role of an earlier version, no new check blocks because of a missing permission', t => {
  const known = new Set(lists.trim().split(/\s+/));
  const byDefault = Object.entries(builtin.checks).filter(
    ([, check]) =>
      check.profile !== 'rehearsal' && needs(check).every(capability => allowedByDefault.includes(capability)),
  );
  const lacking = byDefault.flatMap(([id, check]) => {
    // A refused custom kind does not block: see test/custom-resources.
    const names = readsOf(check)
      .filter(({ family }) => !family)
      .map(resource => [resource.plural, groupOf(resource)].filter(Boolean).join('.'));
    const missing = names.filter(name => !known.has(name));
    return missing.length > 0 && reaches(worstOf(check), 'high') ? [`${id} reads ${missing.join(', ')}`] : [];
  });
  t.same(lacking, []);
  t.end();
});
