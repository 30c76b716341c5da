import { Secret } from 'kubefault/resources';
import { command, defineCheck, type Repair } from 'kubefault/sdk';

/** A release in one of these states has no revision that `helm rollback` could restore. */
const withoutRollback = new Set(['pending-install', 'uninstalling']);

export default defineCheck({
  version: 2,
  title: 'No Helm release is failed or stuck in pending-install, pending-upgrade or pending-rollback',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/management/',
  subject: Secret,
  ignores: ['being-deleted'],
  grace: '15m',
  messages: {
    failed: {
      text: 'revision {revision} of Helm release {release} has failed',
      repair: 'Correct the cause of the failure, and upgrade release {release} again.',
    },
    pending: 'revision {revision} of Helm release {release} is stuck in {status}, which blocks upgrades',
  },
  repair: 'If no Helm command is still running, roll release {release} back to a revision that has worked.',
  causedBy: { 'workload/replicas-unavailable': 'same-namespace', 'workload/job-failed': 'same-namespace' },

  examine({ metadata }, { list, report, skip }) {
    const { labels = {}, namespace = '', creationTimestamp } = metadata;
    if (labels['owner'] !== 'helm') return skip('is not a Helm release');
    const { name: release = '', status = '', version: revision = '', modifiedAt, createdAt } = labels;
    const revisions = list(Secret, { namespace, labels: { matchLabels: { owner: 'helm', name: release } } });
    if (revisions.some(other => Number(other.metadata.labels?.['version']) > Number(revision)))
      return skip('is not the newest revision');
    const seconds = Number(modifiedAt ?? createdAt);
    const since = seconds > 0 ? new Date(seconds * 1000).toISOString() : creationTimestamp;
    const data = { release, revision, status };
    const at = { key: release, since, repair: () => repairOf({ release, namespace, status }, revisions) };
    if (status === 'failed') report('failed', data, at);
    else if (status.startsWith('pending-') || status === 'uninstalling') report('pending', data, at);
  },
});

function repairOf(
  { release, namespace, status }: Readonly<Record<'release' | 'namespace' | 'status', string>>,
  revisions: readonly Secret[],
): Repair {
  const look = command`kubectl get secrets -n ${namespace} -l owner=helm,name=${release} -L version,status`;
  if (withoutRollback.has(status))
    return {
      look,
      advice: `If no Helm command is still running, uninstall release ${release}. That deletes its objects, so save their data first.`,
    };
  // Helm goes to the previous revision by default, and that revision may have failed too.
  const deployed = revisions.flatMap(({ metadata: { labels = {} } }) =>
    labels['status'] === 'deployed' ? Number(labels['version']) || [] : [],
  );
  // A failed revision blocks nothing, and its Pods may work.
  if (status === 'failed' || deployed.length === 0) return { look };
  const revision = Math.max(...deployed);
  return {
    look,
    fix: command`helm rollback ${release} ${revision} -n ${namespace}`,
    warning: `Restores all objects of revision ${revision}, but not their data. Run the command only if no Helm command is still running.`,
  };
}
