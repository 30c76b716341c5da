import { Event, type Pod } from 'kubefault/resources';
import { oldestFirst, ownerOf, type Reader, type Ref, toRef } from 'kubefault/sdk';

/** The last Preempted event of an earlier Pod of the same workload. */
export const lastPreemption = (pod: Pod, { list }: Pick<Reader<typeof Event>, 'list'>): Event | undefined =>
  oldestFirst(
    list(Event, { namespace: pod.metadata.namespace }).filter(
      ({ involvedObject, reason }) => reason === 'Preempted' && isPredecessor(involvedObject?.name ?? '', pod),
    ),
  ).at(-1);

/** The Pod of higher priority. Undefined: the Pod no longer exists. */
export function preemptorIn({ message = '' }: Event, pods: readonly Pod[]): Ref | undefined {
  const [, uid] = /^Preempted by pod (\S+) on node /.exec(message) ?? [];
  const preemptor = uid === undefined ? undefined : pods.find(({ metadata }) => metadata.uid === uid);
  return preemptor && toRef(preemptor);
}

/** Does a name belong to an earlier Pod of the same workload? New Pods of a StatefulSet have the old names. */
function isPredecessor(name: string, pod: Pod): boolean {
  const owner = ownerOf(pod);
  if (owner?.kind === 'StatefulSet') return name === pod.metadata.name;
  return owner !== undefined && withoutSuffix(name) === withoutSuffix(pod.metadata.name);
}

/** The names of other Pods end with five random characters. */
const withoutSuffix = (name: string): string => name.slice(0, -5);
