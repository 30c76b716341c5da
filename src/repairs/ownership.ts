import type { AnyObject } from '../evidence/table.ts';
import { withGroup } from '../resources/api-groups.ts';
import { controllerOf } from '../resources/controller-of.ts';
import { ownerOf } from '../resources/owner-of.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import { ifSeen } from '../sdk/define-check.ts';
import { excerpt } from '../sdk/text.ts';

/** A tool that manages an object, and the place of a change that lasts. */
type Manager = readonly [tool: string, place: string];

/** Owners that make objects from their own spec. The finding is about these owners already. */
const builtinOwners =
  /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job|CronJob|Node|Service|Pod)$/;

/** Tools mark their objects. A tool that runs another tool comes first: Flux runs Helm. */
function managerOf(object: AnyObject): Manager | undefined {
  const { labels = {}, annotations = {}, managedFields = [] } = object.metadata;
  const owner = ownerOf(object) && withGroup(controllerOf(object), object);
  if (owner && (owner.group !== undefined || !builtinOwners.test(owner.kind)))
    return ['An operator', `${owner.kind} ${owner.name}`];
  // Pods get the labels of their template.
  if (owner) return undefined;
  // https://fluxcd.io/flux/components/helm/helmreleases/ and https://fluxcd.io/flux/components/kustomize/kustomizations/
  for (const [group, place] of [
    ['helm', 'the values of HelmRelease'],
    ['kustomize', 'the source of Kustomization'],
  ]) {
    const [name, namespace] = ['name', 'namespace'].map(key => labels[`${group}.toolkit.fluxcd.io/${key}`]);
    if (name) return ['Flux', `${place} ${namespace ? `${namespace}/` : ''}${name}`];
  }
  // https://argo-cd.readthedocs.io/en/stable/user-guide/resource_tracking/
  const isWrittenByArgo = managedFields.some(({ manager }) => manager?.startsWith('argocd-'));
  const application =
    annotations['argocd.argoproj.io/tracking-id']?.split(':')[0] ??
    labels['argocd.argoproj.io/instance'] ??
    (isWrittenByArgo ? labels['app.kubernetes.io/instance'] : undefined);
  if (application || isWrittenByArgo)
    return ['Argo CD', `the source of ${application ? `Application ${application}` : 'its Application'}`];
  const release = annotations['meta.helm.sh/release-name'];
  if (release) return ['Helm', `the values or the chart of release ${release}`];
  // https://github.com/kubernetes/kubernetes/tree/master/cluster/addons/addon-manager
  const isAddOn = labels['addonmanager.kubernetes.io/mode'] === 'Reconcile';
  return isAddOn ? ['The add-on manager', 'the add-on settings of the cluster'] : undefined;
}

/** Says which tool would revert a change of this object. Undefined: the object has no mark of a tool. */
export function ownershipOf(object: AnyObject): string | undefined {
  const [tool, place = ''] = ifSeen(() => managerOf(object)) ?? [];
  if (!tool) return undefined;
  return `${tool} manages ${formatRef(toRef(object))}, and would revert a patch. Make the lasting change in ${excerpt(place)}.`;
}
