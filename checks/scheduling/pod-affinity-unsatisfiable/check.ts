import { Deployment, Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  excerpt,
  isCordoned,
  isReady,
  makeRoomForRollout,
  notWaiting,
  plural,
  schedulable,
  toRef,
  unscheduledSince,
  waitsForSpareRoom,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No Pod is unschedulable because of pod affinity, anti-affinity or topology spread constraints',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: [Node, Deployment],
  grace: '2m',
  messages: { unsatisfied: 'is unschedulable: {rules}' },
  repair: 'Add a Node, lower the replicas, or make the rule preferred instead of required.',
  fields: ['podAffinity', 'podAntiAffinity', 'topologySpreadConstraints', 'nodeSelector', 'nodeAffinity'],
  causedBy: { 'node/not-ready': 'related', 'maintenance/node-left-cordoned': 'related' },

  examine(pod, { cannotTell, report, skip }) {
    const reason = notWaiting(pod);
    if (reason) return skip(reason);
    if (waitsForSpareRoom(pod)) return skip('has a negative priority, and waits for spare room');
    const scheduled = condition(pod, 'PodScheduled');
    if (!scheduled) return skip('no scheduler has processed the Pod');
    if (!scheduled.message) return cannotTell('the scheduler reports no reason');
    // The preemption part of the message repeats the Nodes.
    const [message = ''] = scheduled.message.split(/\bpreemption: /);
    const rules = wordings.flatMap(([pattern, rule]) => {
      const nodes = pattern.exec(message)?.[1];
      return nodes === undefined ? [] : `${rule} ${plural(Number(nodes), 'Node')}`;
    });
    if (rules.length === 0) return;
    report(
      'unsatisfied',
      { rules: rules.join(', ') },
      {
        since: unscheduledSince(pod),
        repair: reader => makeRoomForRollout(pod, reader),
        related: ({ derive }) =>
          derive(schedulable)
            .suitableFor(pod)
            .filter(node => isCordoned(node) || !isReady(node))
            .map(toRef),
      },
    );
  },

  evidence: pod => [excerpt(condition(pod, 'PodScheduled')?.message ?? '', 300)],
});

/**
 * The wordings of the scheduler. For each Node, the scheduler names the first rule that excludes the Node. It checks
 * taints, node affinity and resources before these rules, so everything else fits.
 */
const wordings: readonly (readonly [RegExp, string])[] = [
  [/(\d+) node\(s\) didn't match pod anti-affinity rules/, 'its pod anti-affinity excludes'],
  [/(\d+) node\(s\) didn't satisfy existing pods anti-affinity rules/, 'the anti-affinity of other Pods excludes'],
  [/(\d+) node\(s\) didn't match pod affinity rules/, 'its pod affinity excludes'],
  [/(\d+) node\(s\) didn't match pod topology spread constraints/, 'its topology spread constraints exclude'],
];
