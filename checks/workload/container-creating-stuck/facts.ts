import { PersistentVolumeClaim, type Pod, VolumeAttachment } from 'kubefault/resources';
import {
  type ContainerStatus,
  claimsOf,
  condition,
  containerStatuses,
  containersWithoutState,
  later,
  type Reader,
  type Ref,
  toRef,
} from 'kubefault/sdk';

/** Reasons of a container that waits to be created. If the Pod has init containers, the reason is PodInitializing. */
const reasons = new Set(['ContainerCreating', 'PodInitializing']);

/**
 * Describes the containers of a scheduled Pod that should be created by now, but are not.
 * - An empty list: no kubelet has reported on any container.
 * - Undefined: no container waits to be created.
 * - `elsewhere`: a container waits for another reason, such as ImagePullBackOff.
 * - `unknown`: the state of a container is not reported.
 *
 * The kubelet creates init containers one after another. Once all init containers are done, the kubelet creates all
 * other containers. If an init container runs or fails, no container should be created now. The check
 * workload/init-container-blocking examines such Pods.
 * https://kubernetes.io/docs/concepts/workloads/pods/init-containers/#detailed-behavior
 */
export function creationOf(pod: Pod): readonly string[] | 'elsewhere' | 'unknown' | undefined {
  const statuses = containerStatuses(pod);
  if (statuses.length === 0) return pod.status?.phase === 'Running' ? 'unknown' : [];
  if (containersWithoutState(pod).length > 0) return 'unknown';
  if (statuses.some(({ state }) => state?.waiting && !isCreating(state.waiting))) return 'elsewhere';

  for (const { name, restartPolicy } of pod.spec?.initContainers ?? []) {
    const status = statuses.find(status => status.name === name);
    const { running, terminated, waiting } = status?.state ?? {};
    if (waiting) return [describe(status)];
    if (terminated && terminated.exitCode === undefined) return 'unknown';
    const isSidecar = restartPolicy === 'Always';
    if (isSidecar && running && status?.started === undefined) return 'unknown';
    const isDone = isSidecar ? status?.started : terminated?.exitCode === 0;
    if (!isDone) return undefined;
  }
  const hasNoSandbox = condition(pod, 'PodReadyToStartContainers')?.status === 'False';
  const next = (pod.status?.containerStatuses ?? []).filter(
    ({ state }) => state?.waiting || (hasNoSandbox && state?.terminated),
  );
  return next.length > 0 ? next.map(describe) : undefined;
}

const describe = ({ name, state }: ContainerStatus = {}): string =>
  `${name} (${state?.waiting?.reason ?? 'terminated with its sandbox'})`;

const isCreating = ({ reason = '' }: { readonly reason?: string | undefined }): boolean => reasons.has(reason);

/** The PersistentVolumeClaims of a Pod, their PersistentVolumes, and the VolumeAttachments of these volumes. */
export function volumesOf(
  pod: Pod,
  { get, list }: Pick<Reader<typeof PersistentVolumeClaim | typeof VolumeAttachment>, 'get' | 'list'>,
): readonly Ref[] {
  const { namespace } = pod.metadata;
  return claimsOf(pod).flatMap(({ claim: name }) => {
    const volume = get(PersistentVolumeClaim, { namespace, name })?.spec?.volumeName;
    const claim = { kind: 'PersistentVolumeClaim', namespace, name };
    if (!volume) return [claim];
    const attaches = ({ spec }: VolumeAttachment): boolean => spec?.source?.persistentVolumeName === volume;
    return [claim, { kind: 'PersistentVolume', name: volume }, ...list(VolumeAttachment).filter(attaches).map(toRef)];
  });
}

/**
 * When a Pod began to wait for its containers (RFC 3339). The latest of these times counts:
 * - The scheduler placed the Pod. If the Pod was created with the name of a Node, its creation time counts instead.
 * - The kubelet acknowledged the Pod, or the Pod lost its sandbox.
 * - The init containers finished.
 * - Another container started or terminated.
 */
export function waitingSince(pod: Pod): string | undefined {
  const at = (type: string, status: string): readonly string[] => {
    const found = condition(pod, type);
    return found?.status === status && found.lastTransitionTime ? [found.lastTransitionTime] : [];
  };
  const scheduled = condition(pod, 'PodScheduled');
  return later(
    scheduled ? scheduled.lastTransitionTime : pod.metadata.creationTimestamp,
    ...at('ContainersReady', 'False'),
    ...at('PodReadyToStartContainers', 'False'),
    ...at('Initialized', 'True'),
    ...containerStatuses(pod).flatMap(({ state }) => state?.running?.startedAt ?? state?.terminated?.finishedAt ?? []),
  );
}
