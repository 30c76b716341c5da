import { DaemonSet, Deployment, Lease, Pod } from 'kubefault/resources';
import {
  condition,
  flagValue,
  formatReadiness,
  formatRef,
  isBeingDeleted,
  type Reader,
  type Ref,
  staticComponents,
  toRef,
  unreadiness,
} from 'kubefault/sdk';

/** Static Pods of the control plane with --cloud-provider=external. `isUnknown`: a static Pod shows no command line. */
export function externalComponents({ derive }: Pick<Reader<typeof Pod>, 'derive'>): {
  readonly pods: readonly Pod[];
  readonly isUnknown: boolean;
} {
  const components = [...derive(staticComponents)].flatMap(([component, pods]) => (component ? pods : []));
  const containers = ({ spec }: Pod) => spec?.containers ?? [];
  return {
    pods: components.filter(pod =>
      containers(pod).some(container => flagValue(container, 'cloud-provider') === 'external'),
    ),
    isUnknown: components.some(pod => containers(pod).every(({ command, args }) => !command?.length && !args?.length)),
  };
}

/** If the time when a Pod became Ready is unknown, the Pod counts as newly Ready. */
const never = '9999-12-31T00:00:00Z';

/** Traces of a cloud controller manager: Pods and Leases with its name. */
interface Managers {
  readonly isActive: boolean;
  /** Describes each trace. Empty if a manager is active. */
  readonly found: readonly string[];
  /** When each Lease was last renewed, and when each Pod last became Ready or not Ready. Unknown times are left out. */
  readonly ended: readonly string[];
  readonly pods: readonly Pod[];
}

/**
 * A manager is active if its Lease was renewed recently, or if its Pod has been Ready for long enough. If a Pod without
 * a readiness probe keeps crashing, it is Ready for a moment after each start.
 *
 * `isLate` tests whether a renewTime is too old, and `isSettled` whether a Pod has been Ready for long enough.
 * https://kubernetes.io/docs/tasks/administer-cluster/running-cloud-controller/
 */
export function managers(
  names: readonly string[],
  isLate: (renewTime: string) => boolean,
  isSettled: (readySince: string) => boolean,
  { list }: Pick<Reader<typeof Lease | typeof Pod>, 'list'>,
): Managers {
  const isNamed = hasName(names);
  const leases = list(Lease).filter(isNamed);
  const pods = list(Pod).filter(pod => isNamed(pod) && !isBeingDeleted(pod));
  const isHeld = ({ spec }: Lease): boolean =>
    !!spec?.holderIdentity && spec.renewTime !== undefined && !isLate(spec.renewTime);
  const readySince = (pod: Pod): string | undefined => condition(pod, 'Ready')?.lastTransitionTime;
  const runs = (pod: Pod): boolean => unreadiness(pod) === undefined && isSettled(readySince(pod) ?? never);
  if (leases.some(isHeld) || pods.some(runs)) return { isActive: true, found: [], ended: [], pods: [] };
  return {
    isActive: false,
    found: [
      ...leases.map(
        lease => `${formatRef(toRef(lease))} was last renewed at ${lease.spec?.renewTime ?? 'an unknown time'}`,
      ),
      ...pods.map(formatReadiness),
    ],
    ended: [
      ...leases.flatMap(({ spec }) => spec?.renewTime ?? []),
      ...pods.flatMap(pod => unreadiness(pod)?.since ?? readySince(pod) ?? []),
    ],
    pods,
  };
}

/** The DaemonSets and Deployments that have the name of a cloud controller manager. */
export const workloadsOf = (
  names: readonly string[],
  { list }: Pick<Reader<typeof DaemonSet | typeof Deployment>, 'list'>,
): readonly Ref[] => [...list(DaemonSet), ...list(Deployment)].filter(hasName(names)).map(toRef);

const hasName =
  (names: readonly string[]) =>
  ({ metadata }: { readonly metadata: Pod['metadata'] }): boolean =>
    names.some(name => metadata.name.includes(name));
