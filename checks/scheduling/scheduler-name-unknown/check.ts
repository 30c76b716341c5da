import { Pod } from 'kubefault/resources';
import {
  changePods,
  condition,
  defineCheck,
  groupBy,
  ifSeen,
  latest,
  misspelt,
  notWaiting,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every schedulerName of a Pending Pod refers to a running scheduler',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  grace: '2m',
  messages: { unknown: 'is Pending with schedulerName {scheduler}, and no such scheduler has processed the Pod' },
  repair: 'Start scheduler {scheduler}, or remove schedulerName from the Pod template.',
  fields: ['schedulerName'],

  examine(pod, { derive, report, settings, skip }) {
    const reason = notWaiting(pod);
    if (reason) return skip(reason);
    const { schedulerName: scheduler = 'default-scheduler' } = pod.spec ?? {};
    if (settings.schedulers.includes(scheduler)) return skip('uses a known scheduler');
    if (condition(pod, 'PodScheduled')) return;
    const since = pod.metadata.creationTimestamp;
    // Some schedulers hold a group of Pods back without a condition, and schedule other Pods meanwhile.
    const lastScheduled = ifSeen(() => derive(scheduledBy).get(scheduler));
    if (Date.parse(lastScheduled ?? '') > Date.parse(since ?? '')) return;
    // If a scheduler of that name is only down, another scheduler would ignore its queues and groups.
    const schedulerName = misspelt(scheduler, settings.schedulers);
    const repair = schedulerName === undefined ? undefined : (): Repair => changePods(pod, { schedulerName });
    report('unknown', { scheduler }, { since, path: ['spec', 'schedulerName'], repair });
  },

  evidence: ({ spec }, { derive }) => [
    `${spec?.schedulerName} last scheduled a Pod at ${derive(scheduledBy).get(spec?.schedulerName ?? '') ?? '(never)'}`,
  ],
});

/** A fact for `derive`: when each scheduler last scheduled a Pod (RFC 3339), by the name of the scheduler. */
const scheduledBy = ({ list }: Reader<typeof Pod>): ReadonlyMap<string, string | undefined> =>
  new Map(
    [...groupBy(list(Pod), ({ spec }) => spec?.schedulerName ?? 'default-scheduler')].map(([scheduler, pods]) => {
      const scheduled = pods.map(pod => condition(pod, 'PodScheduled')).filter(found => found?.status === 'True');
      return [scheduler, latest(scheduled.flatMap(found => found?.lastTransitionTime ?? []))];
    }),
  );
