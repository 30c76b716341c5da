import { Node, type Pod } from 'kubefault/resources';
import {
  asText,
  componentsOf,
  distributionOf,
  formatRef,
  formatVersion,
  isBeingDeleted,
  member,
  minorSkew,
  parseVersion,
  parseYaml,
  plural,
  type Reader,
  type Ref,
  toRef,
  type Version,
} from 'kubefault/sdk';

/** The version of the cluster in kubeadm's ClusterConfiguration. Undefined: the text has no valid version. */
export function configuredVersion(file: string): Version | undefined {
  const parsed = parseYaml(file);
  return 'value' in parsed ? parseVersion(asText(member(parsed.value, 'kubernetesVersion'))) : undefined;
}

/** One part of the cluster with its version. */
interface Part {
  /** `kubelet`, `kube-scheduler`. */
  readonly name: string;
  readonly version: Version;
  /** The Pod or the Node of this part. Absent for the API server that answered, because its Pod is not known. */
  readonly of?: Ref;
  /** When the container of a control plane component started (RFC 3339). Undefined for other parts. */
  readonly started?: string | undefined;
}

const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/**
 * Lists the API server that answered, the visible Pods of the control plane, and the kubelets. `unknown` names the Pods
 * and the Nodes whose version cannot be read.
 */
export function partsOf(
  server: Version,
  { list }: Pick<Reader<typeof Node | typeof Pod>, 'list'>,
): { readonly parts: readonly Part[]; readonly unknown: readonly string[] } {
  const nodes = list(Node).filter(node => !isBeingDeleted(node) && !distributionOf(node).lacksKubelet);
  const found = [
    ...componentsOf(components, { list }).map(({ name, pod, version }) => ({
      name,
      version,
      of: toRef(pod),
      started: pod.status?.containerStatuses?.find(status => status.name === name)?.state?.running?.startedAt,
    })),
    ...nodes.map(node => ({
      name: 'kubelet',
      version: parseVersion(node.status?.nodeInfo?.kubeletVersion),
      of: toRef(node),
      started: undefined,
    })),
  ];
  return {
    parts: [
      { name: 'API server', version: server },
      ...found.flatMap(({ version, ...part }) => (version ? [{ ...part, version }] : [])),
    ],
    unknown: found.filter(({ version }) => !version).map(({ of }) => formatRef(of)),
  };
}

/** Formats parts by version, newest first: `v1.34 (API server, 1 kube-scheduler, 2 kubelets), v1.33 (1 kubelet)`. */
export function describeParts(parts: readonly Part[], whole: boolean): string {
  const sorted = parts.toSorted((a, b) => minorSkew(b.version, a.version) || b.version.patch - a.version.patch);
  const text = ({ version }: Part): string => formatVersion(version, whole);
  return [...new Set(sorted.map(text))]
    .map(version => `${version} (${names(sorted.filter(part => text(part) === version)).join(', ')})`)
    .join(', ');
}

/** Names up to three Nodes of these parts: `worker-1,worker-2`. The name of a static Pod ends with its Node name. */
export function nameNodes(parts: readonly Part[]): string {
  const nodes = new Set(parts.flatMap(({ name, of }) => of?.name.replace(`${name}-`, '') ?? []));
  const first = [...nodes].slice(0, 3);
  return [...first, ...(nodes.size > first.length ? ['...'] : [])].join(',') || 'control-plane';
}

const names = (parts: readonly Part[]): readonly string[] =>
  [...new Set(parts.map(({ name }) => name))].map(name => {
    const same = parts.filter(part => part.name === name);
    return same.every(({ of }) => of) ? plural(same.length, name) : name;
  });
