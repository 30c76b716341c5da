import { EventsOf } from 'kubefault/documents';
import { ClusterRoleBinding, CronJob, Job, Pod, RoleBinding, ServiceAccount } from 'kubefault/resources';
import { defineCheck, linesOfRefusals, podCounts, podSpecOf, wantsPods, workloads } from 'kubefault/sdk';
import { involved } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every ServiceAccount that a workload uses exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/',
  subject: [...workloads, Job, CronJob],
  ignores: ['being-deleted'],
  reads: [ServiceAccount],
  enriches: [Pod, EventsOf, RoleBinding, ClusterRoleBinding],
  grace: '1m',
  since: { written: 'spec' },
  fields: ['serviceAccountName', 'serviceAccount'],
  messages: { missing: 'uses ServiceAccount {account}, which does not exist' },
  repair: 'Create ServiceAccount {account} from its manifest, with the annotations and the roles that the Pods need.',
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(workload, { cannotTell, get, report, skip }) {
    const { namespace } = workload.metadata;
    if (!wantsPods(workload)) return skip('has no desired Pods');
    const spec = podSpecOf(workload);
    if (!spec) return cannotTell('has no Pod template');
    // `serviceAccount` is the deprecated name of the same field. The API server keeps both fields equal.
    const account = spec.serviceAccountName || spec.serviceAccount || 'default';
    if (get(ServiceAccount, { namespace, name: account })) return;
    // The controller manager creates only the ServiceAccount `default`.
    const notCausedBy = account === 'default' ? [] : ['control-plane/controller-manager-inactive'];
    report(
      'missing',
      { account },
      {
        key: account,
        notCausedBy,
        related: reader => involved(workload, account, reader),
        repair: reader => repairOf(workload, account, reader),
      },
    );
  },

  *evidence(workload, { list, read }) {
    const { namespace } = workload.metadata;
    const accounts = list(ServiceAccount, { namespace }).map(({ metadata }) => metadata.name);
    yield `namespace ${namespace} has ServiceAccounts ${accounts.join(', ') || '(none)'}`;
    if (workload.kind === 'CronJob') return;
    const { wanted, existing } = podCounts(workload);
    yield `${existing} of ${wanted} Pods exist`;
    yield* linesOfRefusals(workload, { list, read });
  },
});
