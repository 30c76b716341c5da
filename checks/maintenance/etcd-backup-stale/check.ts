import { EventsOf } from 'kubefault/documents';
import { CronJob, Job } from 'kubefault/resources';
import { defineCheck, describe, formatEvent, longestPause, patch, type Reader, type Ref, toRef } from 'kubefault/sdk';

/** The commands of etcd, of k3s and RKE2, of Talos and of OpenShift. A command in a script can have several lines. */
const savingCommands = [
  /\betcdctl\b.*\bsnapshot[\s\\]+save\b/s,
  /\betcd-snapshot save\b/,
  /\btalosctl\b.*\betcd snapshot\b/s,
  /\bcluster-backup\.sh\b/,
];

/** Does the name or a command of a CronJob show that the CronJob saves etcd snapshots? */
function savesEtcd({ metadata: { name }, spec }: CronJob): boolean {
  const containers = spec?.jobTemplate?.spec?.template?.spec?.containers ?? [];
  const commands = containers.flatMap(({ command = [], args = [] }) => [...command, ...args]).join(' ');
  return (
    /etcd.*(backup|snapshot)|(backup|snapshot).*etcd/.test(name) ||
    savingCommands.some(pattern => pattern.test(commands))
  );
}

export default defineCheck({
  version: 3,
  title: 'Every CronJob that backs up etcd has succeeded recently',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster',
  subject: CronJob,
  ignores: ['being-deleted'],
  enriches: [Job, EventsOf],
  options: {
    maxAge: {
      description: 'Maximum age of the last backup. A less frequent schedule raises this limit',
      type: 'string',
      format: 'duration',
      default: '30h',
    },
    cronJob: {
      description: 'namespace/name of a CronJob that backs up etcd, if neither its name nor its command shows that',
      type: 'string',
      default: '',
    },
  },
  messages: {
    stale: 'has not backed up etcd since {last}',
    never: 'has never backed up etcd',
    suspended: {
      text: 'is suspended, and has not backed up etcd since {last}',
      repair: 'Set spec.suspend of the CronJob to false.',
    },
  },
  repair: 'Correct the error in the log of the last Job, and start a new Job from the CronJob.',
  causedBy: { 'workload/job-failed': 'related', 'workload/cronjob-not-running': 'same-object' },

  examine(cronJob, { cannotTell, older, options, report, skip }) {
    const { metadata, spec, status } = cronJob;
    const isNamed = options.cronJob === `${metadata.namespace}/${metadata.name}`;
    if (!isNamed && !savesEtcd(cronJob)) return skip('does not back up etcd');
    const last = status?.lastSuccessfulTime;
    const from = last ?? metadata.creationTimestamp;
    if (!from) return cannotTell('has no creationTimestamp');
    // A quarter of the interval is added for the backup itself.
    const limit = Math.max(options.maxAge, 1.25 * (longestPause(spec?.schedule) ?? 0));
    if (!older(from, limit)) return;
    const jobsOf = ({ list }: Pick<Reader<typeof Job>, 'list'>): readonly Ref[] =>
      list(Job, { namespace: metadata.namespace ?? '', owner: toRef(cronJob) }).map(toRef);
    const at = {
      since: from,
      repair: ({ list }: Pick<Reader<typeof Job>, 'list'>) => ({ look: describe(jobsOf({ list }).at(-1) ?? cronJob) }),
      related: jobsOf,
    };
    if (spec?.suspend)
      report(
        'suspended',
        { last: last ?? 'its creation' },
        { ...at, repair: () => ({ fix: patch(cronJob, { spec: { suspend: false } }) }) },
      );
    else if (last) report('stale', { last }, at);
    else report('never', {}, at);
  },

  evidence: (cronJob, { read }) =>
    read(EventsOf, toRef(cronJob))
      .filter(({ type }) => type === 'Warning')
      .slice(-3)
      .map(formatEvent),
});
