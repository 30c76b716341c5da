import { Cluster, Pod } from '../resources/index.ts';
import { isLive } from './pods.ts';
import type { Reader } from './reader.ts';

/** A Kubernetes version without the suffix of a vendor. The major version is always 1. */
export interface Version {
  readonly minor: number;
  readonly patch: number;
}

/**
 * Parses a version such as `v1.34.3`, `v1.29.4-eks-1234`, `v1.31.2+k3s1` or `v1.33.0-rc.1`. Undefined for any other
 * text.
 */
export function parseVersion(text: string | undefined): Version | undefined {
  const { minor, patch } = numbersOf(text);
  return minor === undefined || patch === undefined ? undefined : { minor, patch };
}

function numbersOf(version = ''): { readonly [Part in keyof Version]: number | undefined } {
  const [, minor, patch] = /^v?1\.(\d+)(?:\.(\d+)(?:[-+_].*)?|[^/]*)$/.exec(version) ?? [];
  return { minor: minor ? Number(minor) : undefined, patch: patch ? Number(patch) : undefined };
}

const tagOf = (image: string): string | undefined => /:([^:/@]+)(?:@.*)?$/.exec(image)?.[1];

/**
 * The version in the tag of an image: `registry.k8s.io/kube-proxy:v1.34.3@sha256:...`. Undefined: the tag is missing or
 * is not a version.
 */
export const versionOfImage = (image = ''): Version | undefined => parseVersion(tagOf(image));

/** How many minor versions `a` is ahead of `b`: 2 for v1.34 and v1.32. Negative if `a` is behind. */
export const minorSkew = (a: Version, b: Version): number => a.minor - b.minor;

/** Formats a version as `v1.34.3`, or as `v1.34` if `isWhole` is false. */
export const formatVersion = ({ minor, patch }: Version, isWhole = true): string =>
  `v1.${minor}${isWhole ? `.${patch}` : ''}`;

/** A Pod of a control plane component, and the version in the tag of its image. Undefined: the tag is not a version. */
export interface Component {
  readonly name: string;
  readonly pod: Pod;
  readonly version: Version | undefined;
}

/**
 * The live Pods of some control plane components, found by the labels that kubeadm sets. The version is undefined if
 * the image has a digest only, or a tag of its own.
 */
export const componentsOf = (
  names: readonly string[],
  { list }: Pick<Reader<typeof Pod>, 'list'>,
): readonly Component[] =>
  names.flatMap(name =>
    list(Pod, { namespace: 'kube-system', labels: { matchLabels: { component: name } } })
      .filter(isLive)
      .map(pod => {
        const image = pod.spec?.containers?.find(container => container.name === name)?.image;
        return { name, pod, version: versionOfImage(image) };
      }),
  );

/**
 * A fact for `derive`: the versions of the oldest and the newest API server. The API server that answers the run gives
 * its own version. The images of the Pods give the versions of the other API servers. A managed control plane shows no
 * Pods. Undefined if the version of a visible API server is unknown.
 */
export function apiServers(
  reader: Reader<typeof Cluster | typeof Pod>,
): { readonly lowest: Version; readonly highest: Version } | undefined {
  const answering = parseVersion(reader.list(Cluster)[0]?.version);
  const pods = componentsOf(['kube-apiserver'], reader);
  // A single Pod is the API server that answered, so its version is known.
  if (!answering || (pods.length > 1 && pods.some(({ version }) => !version))) return undefined;
  const ascending = [answering, ...pods.flatMap(({ version }) => version ?? [])].toSorted(
    (a, b) => a.minor - b.minor || a.patch - b.patch,
  );
  return { lowest: ascending[0] ?? answering, highest: ascending.at(-1) ?? answering };
}

/**
 * The minor version in a Kubernetes version or in the tag of an image. It is 34 for `v1.34.3`, `v1.34.3+k3s1` and
 * `registry.k8s.io/kube-proxy:v1.34.3@sha256:...`. Undefined: the text has no such version, but another tag or only a
 * digest.
 */
export const minorVersion = (text = ''): number | undefined => numbersOf(tagOf(text) ?? text).minor;

// `kubefault/sdk/versions` is a released path of this table.
export { removedFeatureGates } from './removals.ts';
