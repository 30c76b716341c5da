import { type Pod, ReplicaSet, StatefulSet } from 'kubefault/resources';
import { changePods, command, ownerOf, type Reader, type Repair } from 'kubefault/sdk';

/** Moves one Pod. The scheduler prefers another Node for the new Pod, unless the template or a volume ties the Pod. */
export function repairOf(
  pod: Pod,
  { get }: Pick<Reader<typeof ReplicaSet | typeof StatefulSet>, 'get'>,
): Repair | undefined {
  const owner = ownerOf(pod);
  const workload =
    owner?.kind === 'ReplicaSet'
      ? get(ReplicaSet, owner)
      : owner?.kind === 'StatefulSet'
        ? get(StatefulSet, owner)
        : undefined;
  if (!workload) return undefined;
  const { affinity, volumes = [] } = pod.spec ?? {};
  if (volumes.some(({ hostPath, persistentVolumeClaim }) => hostPath ?? persistentVolumeClaim) || affinity?.podAffinity)
    return { advice: 'A volume or an affinity may tie the Pods to their Node. If not, delete one of the Pods.' };
  if (workload.spec?.template?.spec?.nodeName)
    return { ...changePods(pod, { nodeName: null }), advice: 'The Pod template names the Node in nodeName.' };
  return { fix: command`kubectl delete ${pod}`, warning: 'Replaces one Pod.' };
}
