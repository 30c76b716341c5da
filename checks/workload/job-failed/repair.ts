import { type Job, Pod } from 'kubefault/resources';
import {
  asInLastSuccess,
  containerStatuses,
  describe,
  ifSeen,
  type Reader,
  type Repair,
  showLog,
  toRef,
} from 'kubefault/sdk';

export const lastFailedPod = (job: Job, { list }: Pick<Reader<typeof Pod>, 'list'>): Pod | undefined =>
  list(Pod, { namespace: job.metadata.namespace, owner: toRef(job) })
    .filter(({ status }) => status?.phase === 'Failed')
    .toSorted(
      (a, b) => Date.parse(b.metadata.creationTimestamp ?? '') - Date.parse(a.metadata.creationTimestamp ?? ''),
    )[0];

/** The same Job would fail again. So only a CronJob that has changed since its last success gets a command. */
export function repairOf(job: Job, reader: Parameters<typeof asInLastSuccess>[3]): Repair {
  const pod = lastFailedPod(job, reader);
  const container = pod && containerStatuses(pod).findLast(({ state }) => state?.terminated?.exitCode)?.name;
  if (!pod || container === undefined) return { look: describe(job) };
  const earlier = ifSeen(() =>
    asInLastSuccess(pod, container, ['image', 'command', 'args', 'workingDir', 'securityContext'], reader),
  );
  return { ...earlier, look: showLog(pod, container) };
}
