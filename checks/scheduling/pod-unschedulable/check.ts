import { Node, Pod } from 'kubefault/resources';
import {
  candidates,
  condition,
  defineCheck,
  excerpt,
  formatDuration,
  schedulable,
  toRef,
  unscheduledSince,
} from 'kubefault/sdk';
import { formatRefusals } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'Every Pod that waits for a Node gets one',
  severity: 'high',
  profile: 'workloads',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-pending',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Node],
  grace: '2m',
  options: {
    gateAge: { description: 'How long a gate may hold a Pod back', type: 'string', format: 'duration', default: '30m' },
    ignoreBelowPriority: {
      description: 'Pods of lower priority may wait, such as placeholders; the default is the lowest there is',
      type: 'integer',
      default: -2_147_483_648,
    },
  },
  messages: {
    unschedulable: {
      text: 'finds no Node: {message}',
      repair: 'Add a Node that suits the Pod, or relax the rule that the scheduler names: kubectl edit {object}',
    },
    failed: {
      text: 'is not scheduled, because the scheduler fails on it: {message}',
      repair: 'kubectl logs -n kube-system -l component=kube-scheduler --tail=-1 | grep {pod}',
    },
    gated: {
      text: 'has been held back by its scheduling gates ({gates}) for more than {age}',
      severity: 'medium',
      repair: 'Start the controller that has to remove its scheduling gates.',
    },
  },
  causedBy: {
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
    if ((pod.spec?.priority ?? 0) < options.ignoreBelowPriority) return skip('is of a priority that may wait');
    const scheduled = condition(pod, 'PodScheduled');
    if (!scheduled) return skip('no scheduler has looked at it');
    if (scheduled.status === 'True') return;
    if (scheduled.status !== 'False') return cannotTell('its condition PodScheduled is neither True nor False');
    const { reason, lastTransitionTime: since } = scheduled;
    if (reason === 'SchedulingGated') {
      if (since && !older(since, options.gateAge)) return skip('is SchedulingGated');
      const gates = (pod.spec?.schedulingGates ?? []).map(({ name }) => name).join(', ') || 'already taken away';
      return report('gated', { gates, age: formatDuration(options.gateAge) }, { since, grace: options.gateAge });
    }
    const message = excerpt(scheduled.message ?? '', 300) || 'the scheduler gives no reason';
    const id = reason === 'SchedulerError' ? 'failed' : 'unschedulable';
    const data = { message, pod: pod.metadata.name };
    report(id, data, {
      since: unscheduledSince(pod),
      // These Nodes have a taint that the Pod does not tolerate, or no free slot for another Pod.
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
