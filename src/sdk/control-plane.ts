import { groupBy } from '../group-by.ts';
import { Lease, Pod } from '../resources/index.ts';
import type { Option } from './check.ts';
import { type Container, isLive } from './pods.ts';
import type { Reader } from './reader.ts';
import { excerpt } from './text.ts';
import { lastWritten } from './time.ts';

/**
 * Components that installers run as static Pods of the control plane. kubeadm, kubespray, RKE2 and others use the same
 * names.
 */
const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager', 'etcd'];

/**
 * The component of the control plane that a static Pod runs. Undefined: the Pod runs no such component.
 *
 * The label `component`, the name of a container, or in kube-system the name of the mirror Pod identifies the
 * component. The name of a mirror Pod ends with the name of its Node. Mirror Pods in every namespace count, because
 * only a file on a Node creates a static Pod.
 * https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
 */
export function componentOf({ metadata, spec }: Pod): string | undefined {
  const { namespace, name, labels, annotations } = metadata;
  if (annotations?.['kubernetes.io/config.mirror'] === undefined) return undefined;
  return (
    components.find(component => labels?.['component'] === component) ??
    components.find(component => namespace === 'kube-system' && name.startsWith(`${component}-`)) ??
    components.find(component => spec?.containers?.some(container => container.name === component))
  );
}

/** A fact for `derive`: the static Pods of the control plane, by component. */
export function staticComponents({ list }: Pick<Reader<typeof Pod>, 'list'>): ReadonlyMap<string, readonly Pod[]> {
  return groupBy(
    list(Pod).filter(pod => componentOf(pod) !== undefined),
    pod => componentOf(pod) ?? '',
  );
}

/**
 * Has the kubelet itself reported that a container of the Pod is not ready? If a Node is lost, the node controller changes
 * only the conditions of its Pods. If a Node shuts down, its Pods are finished.
 */
export const hasFailedContainer = (pod: Pod): boolean =>
  isLive(pod) && (pod.status?.containerStatuses ?? []).some(({ ready }) => ready === false);

/** A flag of a command line. `value` is undefined if the flag has none. */
export interface Flag {
  readonly name: string;
  readonly value: string | undefined;
}

/**
 * Parses the flags in the parts of a command line: `--config=FILE`, `--config FILE` or `-config FILE`. Flags within a
 * shell script count too. Quotes are removed. As in Kubernetes, `_` in a name means `-`.
 */
export function parseFlags(parts: readonly string[]): readonly Flag[] {
  const words = parts.flatMap(part => part.replaceAll(/["']/g, '').split(/\s+/)).filter(Boolean);
  return words.flatMap((word, i) => {
    const [, name, inline] = /^--?([a-z][\w.-]*)(?:=(.*))?$/i.exec(word) ?? [];
    const next = words[i + 1]?.startsWith('-') ? undefined : words[i + 1];
    return name === undefined ? [] : { name: name.replaceAll('_', '-'), value: inline ?? next };
  });
}

/**
 * The value of a flag in the command and args of a container. If a flag is repeated, the last value counts. Undefined:
 * the flag is missing or has no value.
 */
export const flagValue = ({ command = [], args = [] }: Container, name: string): string | undefined =>
  parseFlags([...command, ...args]).findLast(flag => flag.name === name.replaceAll('_', '-'))?.value || undefined;

/**
 * Matches flags whose file has to exist at the start. Logs and `--cert-dir` are left out, because components create
 * them. `--data-dir` is left out, because etcd/data-dir-mismatch reports it.
 */
const readsFile =
  /(^|-)(cafile|certfile|keyfile|file|kubeconfig|config|client-certificate|client-key|certificate-authority)$/;

/** The flags of a container that name a file by its absolute path. */
export function filesInFlags(container: Container): readonly { readonly flag: string; readonly path: string }[] {
  const text = [...(container.command ?? []), ...(container.args ?? [])].join(' ');
  const flags = new Set([...text.matchAll(/(?:^|\s)--([\w-]+)/g)].map(([, flag = '']) => flag));
  return [...flags]
    .filter(flag => readsFile.test(flag) && flag !== 'log-file')
    .map(flag => ({ flag, path: flagValue(container, flag) ?? '' }))
    .filter(({ path }) => path.startsWith('/') && !path.startsWith('/tmp/') && !path.startsWith('/var/run/'));
}

/**
 * All flags of the component that a static Pod runs, by name. A flag without a value is `true`. If a flag is repeated,
 * the last value counts. Undefined: the command line is unknown.
 *
 * etcd also reads variables such as `ETCD_NAME`. The result has the names of these flags, with the value `''`.
 * https://etcd.io/docs/v3.6/op-guide/configuration/
 */
export function flagsOf(pod: Pod): ReadonlyMap<string, string> | undefined {
  const containers = pod.spec?.containers ?? [];
  const container = containers.find(({ name }) => name === componentOf(pod)) ?? containers[0];
  const parts = [...(container?.command ?? []), ...(container?.args ?? [])];
  if (parts.join('').trim() === '') return undefined;
  const variables = (container?.env ?? []).flatMap(({ name = '' }) => /^ETCD_([A-Z_]+)$/.exec(name)?.[1] ?? []);
  const flags = new Map(variables.map(name => [name.toLowerCase().replaceAll('_', '-'), '']));
  for (const { name, value = 'true' } of parseFlags(parts)) flags.set(name, value);
  return flags;
}

/** Is this the value of a boolean flag that is turned off? Go accepts several spellings. */
export const isFalse = (value: string | undefined): boolean => /^(false|f|0)$/i.test(value ?? '');

/**
 * The option that all checks of leaders share. Such a check examines the Lease with which a component elects its
 * leader.
 * https://kubernetes.io/docs/concepts/architecture/leases/#leader-election
 */
export const leaseAge = {
  description: 'Age of renewTime at which the Lease is stale; the leader renews every 2s and a Lease lasts 15s',
  type: 'string',
  format: 'duration',
  default: '30s',
} as const satisfies Option<string>;

/** Why a component has no leader. Every check of leaders has messages with these ids. */
export interface MissingLeader {
  readonly message: 'noHolder' | 'neverRenewed' | 'stale';
  readonly data: { readonly renewed: string; readonly holder: string };
  /** The last renewal (RFC 3339). If the Lease was never renewed, the last write to its spec. */
  readonly since: string | undefined;
}

/**
 * Says why the component behind a Lease has no leader. Undefined: the component has a leader. `isStale` says whether a
 * `renewTime` is too old.
 *
 * A leader keeps updating `renewTime`. A leader that shuts down in order clears `holderIdentity`.
 * https://kubernetes.io/docs/concepts/architecture/leases/#leader-election
 */
export function missingLeader(
  { metadata, spec }: Lease,
  isStale: (renewTime: string) => boolean,
): MissingLeader | undefined {
  const { renewTime, holderIdentity } = spec ?? {};
  const noLeader = (message: MissingLeader['message']): MissingLeader => ({
    message,
    data: { renewed: renewTime ?? 'an unknown time', holder: excerpt(holderIdentity || '(nobody)', 100) },
    since: renewTime ?? lastWritten(metadata, 'spec'),
  });
  if (!holderIdentity) return noLeader('noHolder');
  if (!renewTime) return noLeader('neverRenewed');
  return isStale(renewTime) ? noLeader('stale') : undefined;
}

/** Namespaces in which components of the control plane keep the Lease of their leader. */
const leaderNamespaces = ['kube-system', 'openshift-kube-scheduler', 'openshift-kube-controller-manager'];

/**
 * Examines the Lease of a component's leader. Returns why nobody leads, or why this Lease does not matter (`skip`).
 * Undefined: the component has a leader, or there is no Lease at all.
 *
 * On OpenShift, the Lease of the machine that installed the cluster remains. If another namespace has a newer Lease,
 * the newer Lease counts instead.
 */
export function examineLeader(
  lease: Lease | undefined,
  component: string,
  { list }: Pick<Reader<typeof Lease>, 'list'>,
  isStale: (renewTime: string) => boolean,
): MissingLeader | { readonly skip: string } | undefined {
  const namespace = lease?.metadata.namespace;
  if (lease && (lease.metadata.name !== component || !leaderNamespaces.includes(namespace ?? '')))
    return { skip: `is not the Lease of ${component}` };
  const problem = lease && missingLeader(lease, isStale);
  const hasLeader = lease !== undefined && problem === undefined;
  if (hasLeader) return undefined;
  // A Lease that is missing or was never renewed counts as older than every other Lease.
  const renewed = Date.parse(lease?.spec?.renewTime ?? '') || 0;
  const hasNewerLease = leaderNamespaces
    .filter(other => other !== namespace)
    .flatMap(other => list(Lease, { namespace: other }))
    .some(({ metadata, spec }) => metadata.name === component && Date.parse(spec?.renewTime ?? '') > renewed);
  return hasNewerLease ? { skip: 'is not in use: a newer Lease names the leader' } : problem;
}

/** @deprecated Use `examineLeader`. */
export const judgeLeader = examineLeader;
