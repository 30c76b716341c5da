import type { AnyDocument } from '../documents/document.ts';
import type { AnyResource, Ref } from '../resources/resource.ts';
import type { Relation } from '../results/cause.ts';
import type { Check, Messages, Options } from './check.ts';

/**
 * Declares a check. At run time, the function returns its argument. At compile time, the check can only read the
 * resources, report the messages and use the options that it declares.
 */
export const defineCheck = <
  const S extends AnyResource,
  const M extends Messages,
  const R extends AnyResource = never,
  const D extends AnyDocument = never,
  const E extends AnyResource | AnyDocument = never,
  const O extends Options = {},
  const X extends readonly Ref[] = readonly [],
>(
  check: Check<S, R, D, E, M, O, X>,
): Check<S, R, D, E, M, O, X> => check;

/**
 * Requests several documents, so that the runner fetches them together. Read each document afterwards as usual.
 *
 * Without `prefetch`, the examination stops at the first document that is not fetched yet. The runner fetches this one
 * document and starts again, but only three times.
 */
export function prefetch<D extends AnyDocument, K>(
  read: (document: D, key: K) => unknown,
  document: D,
  keys: readonly K[],
): void {
  for (const key of keys)
    try {
      read(document, key);
    } catch {
      // The runner has noted the request. If a document cannot be read, the later read throws again.
    }
}

/**
 * Returns the result of `read`, or `otherwise` if its evidence was not seen. The gap still counts for the check. An age
 * that `older` cannot decide is treated like a gap.
 *
 * A team may not be allowed to read Nodes or other namespaces. With `ifSeen`, a check still reports what the namespace
 * alone proves.
 */
export function ifSeen<T, O = undefined>(read: () => T, otherwise?: O): T | O {
  try {
    return read();
  } catch (error) {
    // A plugin can have its own copy of the SDK, so that `instanceof` would fail.
    const name = (error as Error | undefined)?.name;
    if (name === 'GapError' || name === 'Undecided') return otherwise as O;
    throw error;
  }
}

const checksOfPods = [
  'config/configmap-reference-broken',
  'config/secret-reference-broken',
  'scheduling/pod-unschedulable',
  'scheduling/scheduler-name-unknown',
  'workload/completes-under-restart-always',
  'workload/container-creating-stuck',
  'workload/container-start-error',
  'workload/crash-loop-back-off',
  'workload/image-pull-failure',
  'workload/init-container-blocking',
  'workload/liveness-restarts',
  'workload/oom-killed',
  'workload/probe-restarts-container',
  'workload/readiness-failing',
] as const;

/**
 * The checks that say why a Pod does not run or is not Ready, each with the same relation. For use in `causedBy`:
 * `causedBy: { ...podsNotRunning('owner') }`.
 */
export const podsNotRunning = <const R extends Relation>(
  relation: R,
): Readonly<Record<(typeof checksOfPods)[number], R>> =>
  Object.fromEntries(checksOfPods.map(check => [check, relation])) as Record<(typeof checksOfPods)[number], R>;

/**
 * The checks that say what the program in a Pod lacks: a setting, a permission, a name or a connection. Such a program
 * crashes, hangs or logs errors. For use in `causedBy`: `causedBy: { ...programLacks }`.
 */
export const programLacks = {
  'access/service-account-forbidden': 'same-pod',
  'config/credentials-rejected': 'same-pod',
  'config/dependency-name-unresolvable': 'same-pod',
  'config/dependency-port-mismatch': 'same-pod',
  'config/envfrom-invalid-keys-skipped': 'same-pod',
  'config/mounted-file-missing': 'same-pod',
  'config/unresolved-variable-reference': 'same-pod',
  'dns/host-network-dns-policy': 'same-pod',
  'dns/search-path-broken': 'same-pod',
  'network/network-policy-blocks-client': 'same-pod',
  'config/secret-value-mangled': 'reference',
  'storage/volume-nearly-full': 'reference',
  'network/network-policy-blocks-dns': 'selector',
  'dns/cluster-lookup-fails': 'same-node',
  'network/api-service-unreachable-from-pod': 'same-node',
} as const satisfies Readonly<Record<string, Relation>>;
