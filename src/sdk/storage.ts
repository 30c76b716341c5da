import { groupBy } from '../group-by.ts';
import { type CSINode, PersistentVolume, PersistentVolumeClaim, Pod, type StorageClass } from '../resources/index.ts';
import { isLive } from './pods.ts';
import type { Reader } from './reader.ts';

/** A volume of a Pod, and the name of the PersistentVolumeClaim behind the volume. */
export interface ClaimedVolume {
  readonly volume: string;
  readonly claim: string;
}

/**
 * The claims that the volumes of a Pod use. All are in the namespace of the Pod. The claim of a generic ephemeral
 * volume is named after the Pod and the volume.
 * https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#persistentvolumeclaim-naming
 */
export function claimsOf(pod: Pod): readonly ClaimedVolume[] {
  const claims: ClaimedVolume[] = [];
  for (const { name: volume = '', persistentVolumeClaim, ephemeral } of pod.spec?.volumes ?? [])
    if (persistentVolumeClaim) claims.push({ volume, claim: persistentVolumeClaim.claimName ?? '' });
    else if (ephemeral) claims.push({ volume, claim: `${pod.metadata.name}-${volume}` });
  return claims;
}

/** A fact for `derive`: the live Pods that use a claim. */
export function claimUsers({ derive }: Reader<typeof Pod>): {
  readonly of: (claim: PersistentVolumeClaim) => readonly Pod[];
} {
  // Each namespace has a fact of its own, so that a gap in another namespace does not count.
  const facts = new Map<string, ReturnType<typeof usersIn>>();
  return {
    of: ({ metadata: { namespace = '', name } }) => {
      const fact = facts.get(namespace) ?? usersIn(namespace);
      facts.set(namespace, fact);
      return (derive(fact).get(name) ?? []).map(({ pod }) => pod);
    },
  };
}

/** Creates a fact for `derive`: the live Pods of a namespace, by the names of their claims. */
const usersIn =
  (namespace: string) =>
  ({ list }: Reader<typeof Pod>): ReadonlyMap<string, readonly { readonly pod: Pod }[]> => {
    const pods = list(Pod, { namespace }).filter(isLive);
    const uses = pods.flatMap(pod => claimsOf(pod).map(({ claim }) => ({ claim, pod })));
    return groupBy(uses, ({ claim }) => claim);
  };

/** An object with a StorageClass: a claim, a claim template or a PersistentVolume. */
interface OfStorageClass {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> | undefined } | undefined;
  readonly spec?: { readonly storageClassName?: string | undefined } | undefined;
}

/**
 * The StorageClass that a claim, a claim template or a PersistentVolume names. An old annotation has the same meaning as
 * the field. Undefined: it names none. For a claim, an empty name means that it wants a volume without a class.
 */
export const storageClassOf = ({ metadata, spec }: OfStorageClass): string | undefined =>
  metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName;

/** The annotation with which the scheduler names the Node for the first Pod of a claim. */
const selectedNode = 'volume.kubernetes.io/selected-node';

/**
 * Does the claim wait for a volume that should exist by now? With WaitForFirstConsumer, a volume is created only after
 * the scheduler has chosen a Node for a Pod that uses the claim.
 * https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
 */
export const awaitsVolume = (
  { metadata, spec, status }: PersistentVolumeClaim,
  storageClass: StorageClass | undefined,
): boolean =>
  (status?.phase ?? 'Pending') === 'Pending' &&
  !spec?.volumeName &&
  (storageClass?.volumeBindingMode !== 'WaitForFirstConsumer' || metadata.annotations?.[selectedNode] !== undefined);

type NodeSelector = NonNullable<NonNullable<NonNullable<PersistentVolume['spec']>['nodeAffinity']>['required']>;

/** A volume that only some Nodes can use, and the claim that is bound to the volume. */
export interface PinnedVolume {
  readonly claim: string;
  readonly volume: string;
  readonly affinity: NodeSelector;
}

/** The volumes of a Pod that only some Nodes can use. A claim that is not bound yet has no such volume. */
export const pinnedVolumes = (
  pod: Pod,
  { get }: Pick<Reader<typeof PersistentVolumeClaim | typeof PersistentVolume>, 'get'>,
): readonly PinnedVolume[] =>
  claimsOf(pod).flatMap(({ claim }) => {
    const volume = get(PersistentVolumeClaim, { namespace: pod.metadata.namespace, name: claim })?.spec?.volumeName;
    const affinity = volume ? get(PersistentVolume, { name: volume })?.spec?.nodeAffinity?.required : undefined;
    return volume && affinity ? [{ claim, volume, affinity }] : [];
  });

/**
 * In-tree volume plugins that a CSI driver has replaced. Old volumes and StorageClasses still name the plugin.
 * https://kubernetes.io/docs/concepts/storage/volumes/#csi-driver-migration
 */
const migrations = [
  // Each row: the field of a volume, the name of the plugin, and the driver.
  ['awsElasticBlockStore', 'kubernetes.io/aws-ebs', 'ebs.csi.aws.com'],
  ['azureDisk', 'kubernetes.io/azure-disk', 'disk.csi.azure.com'],
  ['azureFile', 'kubernetes.io/azure-file', 'file.csi.azure.com'],
  ['cinder', 'kubernetes.io/cinder', 'cinder.csi.openstack.org'],
  ['gcePersistentDisk', 'kubernetes.io/gce-pd', 'pd.csi.storage.gke.io'],
  ['portworxVolume', 'kubernetes.io/portworx-volume', 'pxd.portworx.com'],
  ['vsphereVolume', 'kubernetes.io/vsphere-volume', 'csi.vsphere.vmware.com'],
] as const;

/** The CSI driver that has replaced an in-tree plugin: `ebs.csi.aws.com` for `kubernetes.io/aws-ebs`. */
export function migratedDriver(plugin: string): string | undefined {
  const [, , driver] = migrations.find(([, replaced]) => replaced === plugin) ?? [];
  return driver;
}

/** The source of a volume, in the spec of a Pod or of a PersistentVolume. */
export type VolumeSource = { readonly csi?: { readonly driver?: string | undefined } | undefined } & {
  readonly [field in (typeof migrations)[number][0]]?: object | undefined;
};

/**
 * The CSI driver that a Node needs to mount a volume. An in-tree volume needs the driver only if the kubelet says that
 * the plugin is migrated. Without a CSINode, the plugin counts as migrated.
 */
export function csiDriverOf(source: VolumeSource, csiNode: CSINode | undefined): string | undefined {
  if (source.csi) return source.csi.driver ?? '(unnamed)';
  const [, plugin, driver] = migrations.find(([field]) => source[field]) ?? [];
  if (!plugin) return undefined;
  if (!csiNode) return driver;
  const migrated = csiNode.metadata.annotations?.['storage.alpha.kubernetes.io/migrated-plugins'] ?? '';
  return migrated.split(',').includes(plugin) ? driver : undefined;
}
