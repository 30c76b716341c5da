import { Event, Pod } from 'kubefault/resources';
import {
  command,
  defineCheck,
  eventTime,
  formatEvent,
  formatRef,
  later,
  notWaiting,
  unscheduledSince,
  waitsForSpareRoom,
} from 'kubefault/sdk';
import { lastPreemption, preemptorIn } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No Pod is unschedulable after its predecessor was preempted',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/',
  subject: Pod,
  reads: [Event],
  grace: '2m',
  messages: {
    preempted: 'is unschedulable after {victim} was preempted',
    preemptedBy: 'is unschedulable after {victim} was preempted by {preemptor}, which has a higher priority',
  },
  repair: 'Add a Node, or give the workload a PriorityClass that suits its importance.',

  fields: ['priorityClassName'],

  examine(pod, { list, report, skip }) {
    const reason = notWaiting(pod);
    if (reason) return skip(reason);
    if (waitsForSpareRoom(pod)) return skip('has a negative priority, and waits for spare room');
    const preemption = lastPreemption(pod, { list });
    // Events expire after an hour. Then scheduling/insufficient-resources still reports the Pod.
    if (!preemption) return;
    const victim = preemption.involvedObject?.name ?? '';
    report(
      'preempted',
      { victim },
      {
        since: later(eventTime(preemption), unscheduledSince(pod)),
        repair: () => ({ look: command`kubectl get priorityclasses` }),
        instead: () => {
          const preemptor = preemptorIn(preemption, list(Pod));
          return preemptor && ['preemptedBy', { preemptor: formatRef(preemptor), victim }];
        },
      },
    );
  },

  evidence(pod, { list }) {
    const preemption = lastPreemption(pod, { list });
    return preemption ? [formatEvent(preemption)] : [];
  },
});
