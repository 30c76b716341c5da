import { Deployment, Node, Pod } from 'kubefault/resources';
import {
  candidates,
  condition,
  defineCheck,
  describe,
  excerpt,
  formatDuration,
  ifSeen,
  makeRoomForRollout,
  schedulable,
  toRef,
  unscheduledSince,
  waitsForSpareRoom,
} from 'kubefault/sdk';
import { fieldsOf, formatRefusals } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No Pod stays Pending because it is Unschedulable or SchedulingGated',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-pending',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Node],
  enriches: [Deployment],
  grace: '2m',
  options: {
    gateAge: { description: 'Time limit for SchedulingGated', type: 'string', format: 'duration', default: '30m' },
    ignoreBelowPriority: {
      description: 'Pods of lower priority may stay Pending for any reason. The default is the lowest priority',
      type: 'integer',
      default: -2_147_483_648,
    },
  },
  messages: {
    unschedulable: {
      text: 'is unschedulable: {message}',
      repair: 'Add a Node that fits the Pod, or relax the rule that the scheduler reports.',
    },
    failed: {
      text: 'is Pending with SchedulerError: {message}',
      repair: 'Correct the error that the log of kube-scheduler has for Pod {pod}.',
    },
    gated: {
      text: 'has been SchedulingGated ({gates}) for more than {age}',
      severity: 'medium',
      repair: 'Start the controller that removes the scheduling gates of the Pod.',
    },
  },
  causedBy: {
    'storage/pvc-lost': 'reference',
    'workload/pod-evicted': 'predecessor',
    'scheduling/untolerated-taint': 'same-pod',
    'scheduling/insufficient-resources': 'same-pod',
    'scheduling/node-selector-mismatch': 'same-pod',
    'scheduling/pod-affinity-unsatisfiable': 'same-pod',
    'scheduling/no-schedulable-nodes': 'cluster-wide',
    'storage/claim-missing': 'same-pod',
    'storage/pvc-pending': 'reference',
    'storage/no-matching-pv': 'reference',
    'storage/volume-node-affinity-conflict': 'same-pod',
    'node/not-ready': 'related',
    'capacity/node-pod-slots-exhausted': 'related',
  },

  examine(pod, { cannotTell, derive, older, options, report, skip }) {
    if (pod.spec?.nodeName) return skip('is scheduled');
    if ((pod.spec?.priority ?? 0) < options.ignoreBelowPriority) return skip('has a priority that may stay Pending');
    if (waitsForSpareRoom(pod)) return skip('has a negative priority, and waits for spare room');
    const scheduled = condition(pod, 'PodScheduled');
    if (!scheduled) return skip('no scheduler has processed the Pod');
    if (scheduled.status === 'True') return;
    if (scheduled.status !== 'False') return cannotTell('its condition PodScheduled is neither True nor False');
    const { reason, lastTransitionTime: since } = scheduled;
    if (reason === 'SchedulingGated') {
      if (since && !older(since, options.gateAge)) return skip('is SchedulingGated');
      const gates = (pod.spec?.schedulingGates ?? []).map(({ name }) => name).join(', ') || 'already removed';
      return report(
        'gated',
        { gates, age: formatDuration(options.gateAge) },
        { since, grace: options.gateAge, fields: ['schedulingGates'] },
      );
    }
    const message = excerpt(scheduled.message ?? '', 300) || 'the scheduler reports no reason';
    const id = reason === 'SchedulerError' ? 'failed' : 'unschedulable';
    const data = { message, pod: pod.metadata.name };
    report(id, data, {
      since: unscheduledSince(pod),
      fields: id === 'failed' ? [] : fieldsOf(scheduled.message ?? ''),
      repair: reader => ifSeen(() => makeRoomForRollout(pod, reader)) ?? { look: describe(pod) },
      // These Nodes have a taint that the Pod does not tolerate, or have reached their Pod limit.
      related: ({ derive }) =>
        derive(candidates)
          .for(pod)
          .filter(({ taints, lacks }) => taints.length > 0 || lacks.some(({ resource }) => resource === 'pods'))
          .map(({ node }) => toRef(node)),
      instead() {
        const all = derive(candidates).for(pod);
        const isTaintedEverywhere =
          all.length === derive(schedulable).nodes.length && all.every(({ taints }) => taints.length > 0);
        return [id, data, { notCausedBy: isTaintedEverywhere ? [] : ['scheduling/no-schedulable-nodes'] }];
      },
    });
  },

  evidence: (pod, { derive }) => formatRefusals(derive(candidates).for(pod), derive(schedulable).nodes.length),
});
