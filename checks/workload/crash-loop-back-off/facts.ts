import { Pod } from 'kubefault/resources';
import {
  addressesInEnvironment,
  type ContainerStatus,
  condition,
  containerStatuses,
  isFinished,
  isReady,
  ownerOf,
  type Reader,
  workloadOf,
} from 'kubefault/sdk';

/** With the back-off of the kubelet, the fourth crash comes about 40 seconds after the first. */
const enoughRestarts = 3;

/**
 * Has the container crashed four times with the same end, although all other workloads around it had started before
 * its last run? Then the program does not wait for a database or a migration, and more time would not help.
 */
export function crashesOnItsOwn(
  pod: Pod,
  { restartCount = 0, state, lastState }: ContainerStatus,
  { list }: Pick<Reader<typeof Pod>, 'list'>,
): boolean {
  const [last, before = last] = [state?.terminated, lastState?.terminated].filter(end => end !== undefined);
  if (state?.running || restartCount < enoughRestarts || !last || last.exitCode !== before?.exitCode) return false;
  const isBefore = (time = ''): boolean => Date.parse(time) < Date.parse(last.startedAt ?? '');
  const hasStarted = (other: Pod): boolean =>
    isFinished(other)
      ? containerStatuses(other).every(({ state }) => !state?.terminated || isBefore(state.terminated.finishedAt))
      : ownerOf(other)?.kind !== 'Job' && isReady(other) && isBefore(condition(other, 'Ready')?.lastTransitionTime);
  const { namespace, name } = workloadOf(pod);
  // The control plane and the network start in their own order, which the namespace does not show.
  if (namespace === 'kube-system') return false;
  // `db.data:5432` is a Service of namespace `data`.
  const named = (pod.spec?.containers ?? [])
    .flatMap(addressesInEnvironment)
    .flatMap(address => address.split(/[.:]/)[1] ?? []);
  return [namespace, ...named.filter(word => /^[a-z]/.test(word))]
    .flatMap(each => list(Pod, { namespace: each }))
    .every(other => workloadOf(other).name === name || hasStarted(other));
}
