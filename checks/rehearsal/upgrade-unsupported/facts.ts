import type { Pod } from 'kubefault/resources';
import {
  componentOf,
  flagsOf,
  isFalse,
  keyedReferences,
  lockedSince,
  member,
  parseYaml,
  removedApis,
  removedFeatureGates,
  versionOfImage,
} from 'kubefault/sdk';

/** https://kubernetes.io/docs/concepts/storage/volumes/#volume-types */
const removedVolumeTypes = [
  { type: 'scaleIO', since: 22, successor: 'a volume of a CSI driver' },
  { type: 'flocker', since: 25, successor: 'a volume of a CSI driver' },
  { type: 'quobyte', since: 25, successor: 'a volume of a CSI driver' },
  { type: 'storageos', since: 25, successor: 'a volume of a CSI driver' },
  { type: 'glusterfs', since: 26, successor: 'a volume of a CSI driver' },
  { type: 'cephfs', since: 31, successor: 'a volume of Ceph CSI' },
  { type: 'rbd', since: 31, successor: 'a volume of Ceph CSI' },
  { type: 'gitRepo', since: 33, successor: 'an emptyDir that an init container fills' },
] as const;

export const removedVolumeTypeOf = (source: object): (typeof removedVolumeTypes)[number] | undefined =>
  removedVolumeTypes.find(({ type }) => (source as Record<string, unknown>)[type]);

/** kubeadm writes these files to each Node that it upgrades. */
export const gateFiles = [
  { component: 'the kubelet', name: 'kubelet-config', key: 'kubelet' },
  { component: 'kube-proxy', name: 'kube-proxy', key: 'config.conf' },
] as const;

/** The feature gates of a configuration that some version has removed, or has locked to the other value. */
export function refusedGatesOf(file = ''): readonly { readonly gate: string; readonly since: number }[] {
  const parsed = parseYaml(file);
  const gates = member('value' in parsed ? parsed.value : undefined, 'featureGates') ?? {};
  return Object.entries(gates).flatMap(([gate, value]) => {
    const since = lockedSince(gate, value === true) ?? removedFeatureGates.get(gate);
    return since === undefined ? [] : { gate, since };
  });
}

/** The APIs in `--runtime-config` of which some version has removed a kind: `networking.k8s.io/v1beta1`. */
export const enabledApisOf = (pod: Pod): readonly { readonly api: string; readonly since: number }[] =>
  (flagsOf(pod)?.get('runtime-config') ?? '').split(',').flatMap(setting => {
    const [api = '', value] = setting.split('=');
    const minors = [...removedApis].filter(([kind]) => kind.startsWith(`${api}/`)).map(([, minor]) => minor);
    return minors.length > 0 && !isFalse(value) ? { api, since: Math.max(...minors) } : [];
  });

/** The API objects that a Pod names: `Secret pull`. */
export function namedObjectsOf({ spec = {} }: Pod): readonly string[] {
  const keyed = (['ConfigMap', 'Secret'] as const).flatMap(kind =>
    keyedReferences(spec, kind).map(({ name }) => `${kind} ${name}`),
  );
  const pullSecrets = (spec.imagePullSecrets ?? []).map(({ name }) => `Secret ${name}`);
  const account = spec.serviceAccountName ? [`ServiceAccount ${spec.serviceAccountName}`] : [];
  return [...new Set([...keyed, ...pullSecrets, ...account])];
}

/** How many minor versions a component may be behind the newest API server. https://kubernetes.io/releases/version-skew-policy/ */
const allowedSkew: Readonly<Record<string, number>> = {
  'kube-apiserver': 1,
  'kube-controller-manager': 1,
  'kube-scheduler': 1,
  'kube-proxy': 3,
};

/** Undefined: the Pod runs no component of Kubernetes, or a version that suits the target. */
export function skewOf(
  pod: Pod,
  target: number,
): { readonly component: string; readonly minor: number; readonly needed: number } | undefined {
  const component = componentOf(pod) ?? 'kube-proxy';
  const { minor } = versionOfImage(pod.spec?.containers?.find(({ name }) => name === component)?.image) ?? {};
  const needed = target - (allowedSkew[component] ?? Infinity);
  return minor !== undefined && minor < needed ? { component, minor, needed } : undefined;
}
