import { EventsOf } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  command,
  condition,
  containerStatuses,
  correctProbePort,
  describe,
  ifSeen,
  isLive,
  isReady,
  ownerOf,
  type Reader,
  type Repair,
  showLog,
  toRef,
} from 'kubefault/sdk';

const maxPods = 10;

/** Milliseconds. The kubelet writes the condition and the start of a restarted container at about the same time. */
const delayOfStatus = 2_000;

/** Has the Pod been Ready since the start of the container? */
function wasReady(pod: Pod, container: string): boolean {
  const { ready, state } = containerStatuses(pod).find(({ name }) => name === container) ?? {};
  const lost = Date.parse(condition(pod, 'Ready')?.lastTransitionTime ?? '');
  return !ready && lost > Date.parse(state?.running?.startedAt ?? '') + delayOfStatus;
}

/**
 * If a Pod has lost its readiness while a Pod of the same revision is Ready, the fault is inside of that Pod. A Pod of a
 * StatefulSet can be recovering its data, and is not replaced.
 */
function replaceBroken(pod: Pod, container: string, { list }: Pick<Reader<typeof Pod>, 'list'>): Repair | undefined {
  const owner = ownerOf(pod);
  if (!owner || !['ReplicaSet', 'DaemonSet'].includes(owner.kind)) return undefined;
  const { namespace = '' } = pod.metadata;
  const revisionOf = ({ metadata }: Pod): string | undefined => metadata.labels?.['controller-revision-hash'];
  const pods = list(Pod, { namespace, owner }).filter(other => isLive(other) && revisionOf(other) === revisionOf(pod));
  const broken = pods.filter(other => !isReady(other));
  // If most Pods are not Ready, they are overloaded or wait for the same server.
  if (broken.length > Math.min(maxPods, pods.length / 2) || !broken.every(other => wasReady(other, container)))
    return undefined;
  return {
    fix: command`kubectl delete pod ${broken.map(({ metadata }) => metadata.name)} -n ${namespace}`,
    warning: 'Replaces the Pods that are not Ready. Their logs and emptyDir volumes are lost.',
    advice: 'Other Pods of the same revision are Ready. Find in the log why these Pods have lost their readiness.',
    look: showLog(pod, container),
  };
}

export function repairOf(
  pod: Pod,
  container: string,
  reader: Pick<Reader<typeof Pod, typeof EventsOf>, 'list' | 'read'>,
): Repair {
  const look = describe(pod);
  if (wasReady(pod, container)) return replaceBroken(pod, container, reader) ?? { look };
  const events = ifSeen(() => reader.read(EventsOf, toRef(pod))) ?? [];
  const failures = events.flatMap(({ message = '' }) => (message.startsWith('Readiness probe') ? message : []));
  return correctProbePort(pod, container, 'readinessProbe', failures) ?? { look };
}
