import { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from 'kubefault/resources';
import { claimUsers, defineCheck, storageClassOf, toRef } from 'kubefault/sdk';
import { isReservedFor, mismatch, requestOf } from './facts.ts';
import { repairOf } from './repair.ts';

/** The provisioner of a class whose volumes an administrator creates. */
const noProvisioner = 'kubernetes.io/no-provisioner';

export default defineCheck({
  version: 1,
  title: 'Every PersistentVolumeClaim without a provisioner has a matching PersistentVolume',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding',
  subject: PersistentVolumeClaim,
  ignores: ['being-deleted'],
  reads: [StorageClass, PersistentVolume, Pod],
  grace: '2m',
  messages: {
    noVolume: 'is Pending, and no PersistentVolume matches: {why}',
    noVolumeUnused: {
      text: 'is Pending and unused, and no PersistentVolume matches: {why}',
      severity: 'medium',
    },
  },
  repair: 'Create a PersistentVolume with {wishes}. Or create the claim again with other values.',
  causedBy: { 'storage/pv-not-reclaimed': 'related' },

  examine(claim, { derive, get, list, report, skip }) {
    const { phase = 'Pending' } = claim.status ?? {};
    if (phase === 'Bound') return;
    if (phase !== 'Pending') return skip(`is ${phase}`);
    const { volumeName } = claim.spec ?? {};
    const name = storageClassOf(claim);
    const storageClass = name ? get(StorageClass, { name }) : undefined;
    const hasProvisioner = storageClass && (storageClass.provisioner ?? noProvisioner) !== noProvisioner;
    if (!volumeName && name === undefined) return skip('waits for a default StorageClass');
    if (!volumeName && hasProvisioner) return skip('gets a new volume from a provisioner');

    const volumes = list(PersistentVolume).filter(volume =>
      volumeName
        ? volume.metadata.name === volumeName
        : (storageClassOf(volume) ?? '') === name || isReservedFor(volume, claim),
    );
    if (volumes.some(volume => !mismatch(volume, claim))) return;
    if (name && !storageClass && !volumes.some(({ status }) => status?.phase === 'Available'))
      return skip('references a StorageClass that does not exist');
    // Before a first Pod exists, nobody needs the volume. A local volume may be created until then.
    const waitsForPod = !volumeName && storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
    if (waitsForPod && derive(claimUsers).of(claim).length === 0) return;

    const reasons = volumes.slice(0, 3).map(volume => `${volume.metadata.name} ${mismatch(volume, claim)}`);
    if (volumes.length > 3) reasons.push(`${volumes.length - 3} more`);
    const none = volumeName
      ? `${volumeName} does not exist`
      : `there is none ${name ? `of class ${name}` : 'without a class'}`;
    const { size, accessModes, volumeMode } = requestOf(claim);
    const wishes = [...(volumeName ? [`name ${volumeName}`] : []), name ? `class ${name}` : 'no class', size];
    const data = { why: reasons.join('; ') || none, wishes: [...wishes, ...accessModes, volumeMode].join(', ') };
    report('noVolume', data, {
      since: claim.metadata.creationTimestamp,
      related: volumes.slice(0, 20).map(toRef),
      repair: reader => repairOf(claim, volumes, reader),
      instead: () => (derive(claimUsers).of(claim).length > 0 ? undefined : ['noVolumeUnused', data]),
    });
  },
});
