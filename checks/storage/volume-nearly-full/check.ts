import { KubeletStatsSummary } from 'kubefault/documents';
import { Node, PersistentVolumeClaim, Pod, StorageClass } from 'kubefault/resources';
import {
  claimsOf,
  claimUsers,
  defineCheck,
  formatBytes,
  ifSeen,
  input,
  isVirtualNode,
  patch,
  shortageOf,
  storageClassOf,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No mounted PersistentVolumeClaim is nearly full',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims',
  subject: PersistentVolumeClaim,
  ignores: ['being-deleted'],
  reads: [Node, Pod],
  documents: [KubeletStatsSummary],
  enriches: [StorageClass],
  options: {
    minFreeRatio: { description: 'Minimum free space ratio', type: 'number', minimum: 0, maximum: 1, default: 0.1 },
    minInodesRatio: { description: 'Minimum free inode ratio', type: 'number', minimum: 0, maximum: 1, default: 0.05 },
  },
  messages: {
    bytes: 'is nearly full: {free} of {capacity} are free',
    inodes: {
      text: 'is low on inodes: {free} of {capacity} are free',
      repair: 'Delete files that the application does not need. A larger volume may not have more inodes.',
    },
  },
  repair:
    'Delete files that the application does not need, or enlarge the volume. A larger volume needs allowVolumeExpansion in its StorageClass.',

  examine(claim, { cannotTell, derive, get, options, read, report, skip }) {
    const { name, namespace = '' } = claim.metadata;
    if (claim.spec?.volumeMode === 'Block') return skip('is a block device without a filesystem');
    const running = derive(claimUsers)
      .of(claim)
      .filter(({ spec, status }) => status?.phase === 'Running' && spec?.nodeName !== undefined);
    if (running.length === 0) return skip('is not used by a running Pod');
    const pod = running.find(({ spec }) => {
      const host = ifSeen(() => get(Node, { name: spec?.nodeName ?? '' }));
      return !host || !isVirtualNode(host);
    });
    const node = pod?.spec?.nodeName;
    if (!pod || node === undefined) return skip('is mounted only on virtual Nodes, which report no sizes');
    const { pods = [] } = read(KubeletStatsSummary, { node });
    const volumes = pods.flatMap(({ volume = [] }) => volume);
    const found = volumes.find(({ pvcRef }) => pvcRef?.name === name && pvcRef.namespace === namespace);
    // The kubelet measures all volumes of a Pod at once. It cannot measure a hostPath, which local-path-provisioner makes.
    const measured =
      pods.find(({ podRef }) => podRef?.name === pod.metadata.name && podRef.namespace === namespace)?.volume ?? [];
    const nameInPod = claimsOf(pod).find(used => used.claim === name)?.volume;
    if (!found && measured.length > 0 && !measured.some(volume => volume.name === nameInPod))
      return skip('has a volume plugin that reports no sizes');
    if (!found?.capacityBytes || found.availableBytes === undefined)
      return cannotTell('the kubelet does not report the size of the volume');
    const shortage = shortageOf(found, options);
    if (!shortage) return;
    const format = shortage.of === 'bytes' ? formatBytes : String;
    const related = [{ kind: 'Pod', namespace, name: pod.metadata.name }];
    report(
      shortage.of,
      { free: format(shortage.free), capacity: format(shortage.capacity) },
      {
        related,
        repair: reader => {
          const { allowVolumeExpansion } = reader.get(StorageClass, { name: storageClassOf(claim) ?? '' }) ?? {};
          if (shortage.of !== 'bytes' || !allowVolumeExpansion) return undefined;
          const fix = patch(claim, { spec: { resources: { requests: { storage: input('SIZE') } } } });
          return { fix, warning: 'A volume cannot shrink again.' };
        },
      },
    );
  },

  evidence: (claim, { get }) => {
    const storageClassName = storageClassOf(claim);
    const found = storageClassName ? get(StorageClass, { name: storageClassName }) : undefined;
    return found
      ? [`StorageClass ${storageClassName} ${found.allowVolumeExpansion ? 'allows' : 'forbids'} volume expansion`]
      : [];
  },
});
