import { EventsOf } from 'kubefault/documents';
import { Node, Pod, PodDisruptionBudget } from 'kubefault/resources';
import { cordonedSince, defineCheck, isCordoned, later, plural, toRef } from 'kubefault/sdk';
import { budgetsOver, evictable, evictionsOf, linesOfDrain, whyItStays } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every drain has finished',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/',
  subject: Node,
  reads: [Pod, PodDisruptionBudget],
  enriches: [EventsOf],
  grace: '30m',
  options: {
    onlyIfEvictionsSeen: {
      description: 'Skip a cordoned Node that shows no sign of evictions',
      type: 'boolean',
      default: true,
    },
  },
  messages: {
    remain: 'is cordoned and partly drained, with {pods} left: {reasons}',
    mostlyEmpty: {
      text: 'is cordoned and runs mostly DaemonSet and static Pods, with {pods} left to evict: {reasons}',
      confidence: 'suspected',
    },
    deleting: {
      text: 'is being drained for deletion, with {pods} left: {reasons}',
      repair: 'Remove what keeps the Pods on the Node.',
    },
    notDrained: 'is cordoned and not drained, with {pods} left: {reasons}',
  },
  repair:
    'Remove what keeps the Pods on the Node, and drain the Node again. If the maintenance is over, uncordon the Node.',
  causedBy: {
    'maintenance/pdb-exhausted': 'related',
    'maintenance/pdb-blocks-all-evictions': 'related',
    'maintenance/drain-refused': 'related',
    'workload/stuck-terminating': 'related',
  },

  examine(node, { list, older, options, report }) {
    const { deletionTimestamp: deleted } = node.metadata;
    if (!deleted && !isCordoned(node)) return;
    const pods = list(Pod, { node: node.metadata.name });
    const here = pods.filter(evictable);
    // `deletionTimestamp` is the end of the grace period. The kubelet then needs a moment to report the Pod as gone.
    const remaining = here.filter(({ metadata: { deletionTimestamp: end } }) => !end || older(end, '1m'));
    if (remaining.length === 0) return;
    const first = remaining.slice(0, 50);
    const dataWith = (budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[]) => ({
      pods: plural(remaining.length, 'Pod'),
      reasons: [...new Set(first.map(pod => whyItStays(pod, budgetsOf(pod))))].slice(0, 3).join('; '),
    });
    const reportAs = (message: 'deleting' | 'remain' | 'mostlyEmpty' | 'notDrained', since: string | undefined): void =>
      report(
        message,
        dataWith(() => []),
        {
          since,
          repair: () => repairOf(node, remaining, { list }),
          *related(reader) {
            yield* first.map(toRef);
            yield* first.flatMap(pod => budgetsOver(pod, reader)).map(toRef);
          },
          instead: () => [message, dataWith(pod => budgetsOver(pod, { list }))],
        },
      );
    // Only a finalizer delays the deletion of a Node. An autoscaler sets the finalizer, and drains the Node first.
    if (deleted) return reportAs('deleting', deleted);
    const since = cordonedSince(node);
    const evictions = evictionsOf(here);
    const running = pods.filter(({ status }) => status?.phase === 'Running').length;
    if (evictions.length > 0) reportAs('remain', later(since, ...evictions));
    else if (here.length * 2 < running) reportAs('mostlyEmpty', since);
    else if (!options.onlyIfEvictionsSeen) reportAs('notDrained', since);
  },

  evidence: linesOfDrain,
});
