import { type Job, type Pod, ReplicaSet } from 'kubefault/resources';
import { livePodsOf, type Reader, type Ref, toRef } from 'kubefault/sdk';

/** The related objects of a finding: the ServiceAccount, and the ReplicaSets and Pods of the workload. */
export function* involved(
  workload: Parameters<typeof livePodsOf>[0],
  account: string,
  { list }: Pick<Reader<typeof ReplicaSet | typeof Pod | typeof Job>, 'list'>,
): Generator<Ref> {
  const { namespace } = workload.metadata;
  yield { kind: 'ServiceAccount', namespace, name: account };
  if (workload.kind === 'Deployment') yield* list(ReplicaSet, { namespace, owner: toRef(workload) }).map(toRef);
  yield* livePodsOf(workload, { list }).slice(0, 20).map(toRef);
}
