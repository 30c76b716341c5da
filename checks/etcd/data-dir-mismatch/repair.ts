import type { Pod } from 'kubefault/resources';
import { type Container, changeFlags, condition, describe, manifestOf, type Repair } from 'kubefault/sdk';

/** Lets --data-dir name the volume that kubeadm mounts for the data. A member that works would lose its data. */
export function useVolume(pod: Pod, { volumeMounts = [] }: Container): Repair {
  const onNode = pod.spec?.volumes?.find(({ name }) => name === 'etcd-data')?.hostPath?.path;
  const mountPath = volumeMounts.find(({ name }) => name === 'etcd-data')?.mountPath;
  const isDown =
    condition(pod, 'Ready')?.status === 'False' && pod.status?.containerStatuses?.every(({ ready }) => ready === false);
  if (!onNode || !mountPath || !isDown) return { look: describe(pod) };
  const warning = `etcd uses the data in ${onNode} of the Node, and loses what it has written elsewhere. If you restored a snapshot to another folder, put that folder in the hostPath too.`;
  return changeFlags(manifestOf(pod), { 'data-dir': mountPath }, warning);
}
