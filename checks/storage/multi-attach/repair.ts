import { Node, type Pod, type VolumeAttachment } from 'kubefault/resources';
import { command, condition, describe, ownerOf, patch, type Reader, type Repair, workloadOf } from 'kubefault/sdk';

/** `user` is the live Pod that has the volume on the other Node. */
export function repairOf(
  pod: Pod,
  user: Pod | undefined,
  attachment: VolumeAttachment,
  { get }: Pick<Reader<typeof Node>, 'get'>,
): Repair {
  const look = describe(attachment);
  if (user) {
    const workload = workloadOf(pod);
    const isRollout =
      workload.kind === 'Deployment' &&
      workloadOf(user).name === workload.name &&
      ownerOf(user)?.name !== ownerOf(pod)?.name;
    const fix = patch(workload, { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } });
    return isRollout
      ? { fix, warning: 'Stops the old Pods before the new Pods start, now and in each rollout.' }
      : { look };
  }
  const holder = get(Node, { name: attachment.spec?.nodeName ?? '' });
  if (!holder || condition(holder, 'Ready')?.status !== 'Unknown') return { look };
  // https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
  return {
    fix: command`kubectl taint node ${holder.metadata.name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`,
    warning: `Run this only if the machine of Node ${holder.metadata.name} is off. Otherwise the data can be corrupted. Deletes the Pods of the Node.`,
  };
}
