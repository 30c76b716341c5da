import type { PersistentVolume, PersistentVolumeClaim } from 'kubefault/resources';
import { isBeingDeleted, type LabelSelector, matches, parseQuantity, storageClassOf } from 'kubefault/sdk';

/** Is the volume bound to this claim, or reserved for it? An earlier claim of the same name has another uid. */
export const isReservedFor = ({ spec }: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean =>
  spec?.claimRef?.name === metadata.name &&
  spec.claimRef.namespace === metadata.namespace &&
  (!spec.claimRef.uid || spec.claimRef.uid === metadata.uid);

/**
 * Why a volume cannot be bound to a claim: `has 1Gi, not 5Gi`. Undefined: the volume fits.
 * https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding
 */
export function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  const isReserved = isReservedFor(volume, claim);
  // If the volume and the claim name each other, nothing else is compared.
  if (isReserved && claim.spec?.volumeName) return undefined;
  if (isBeingDeleted(volume)) return 'is Terminating';

  const { claimRef, volumeMode = 'Filesystem', accessModes = [] } = volume.spec ?? {};
  const phase = volume.status?.phase ?? 'of unknown phase';
  if (claimRef && !isReserved)
    return phase === 'Released'
      ? `is Released, and still reserved for the deleted PersistentVolumeClaim ${claimRef.namespace}/${claimRef.name}`
      : `is reserved for PersistentVolumeClaim ${claimRef.namespace}/${claimRef.name}`;

  const wanted = requestOf(claim);
  const size = volume.spec?.capacity?.['storage'] ?? '0';
  if ((parseQuantity(size) ?? 0n) < (parseQuantity(wanted.size) ?? Infinity)) return `has ${size}, not ${wanted.size}`;
  if (volumeMode !== wanted.volumeMode) return `has volumeMode ${volumeMode}, not ${wanted.volumeMode}`;
  if (wanted.accessModes.length === 0 || !wanted.accessModes.every(mode => accessModes.includes(mode)))
    return `has accessModes ${accessModes.join(', ') || 'none'}, not ${wanted.accessModes.join(', ')}`;
  if (isReserved) return undefined;

  const storageClass = storageClassOf(volume) ?? '';
  if (storageClass !== wanted.storageClass)
    return `has ${storageClass ? `class ${storageClass}` : 'no class'}, not ${wanted.storageClass || 'none'}`;
  const attributes = volume.spec?.volumeAttributesClassName ?? '';
  const requested = claim.spec?.volumeAttributesClassName ?? '';
  if (attributes !== requested) return `has VolumeAttributesClass ${attributes || 'none'}, not ${requested || 'none'}`;
  // A claim that names its volume has no choice, so its selector does not count.
  if (claim.spec?.volumeName) return undefined;
  if (phase !== 'Available') return `is ${phase}`;
  return matches((claim.spec?.selector ?? {}) as LabelSelector, volume.metadata.labels)
    ? undefined
    : 'does not match the selector';
}

/** The properties that a claim requests. */
export const requestOf = (
  claim: PersistentVolumeClaim,
): {
  readonly storageClass: string;
  readonly size: string;
  readonly volumeMode: string;
  readonly accessModes: readonly string[];
} => ({
  storageClass: storageClassOf(claim) ?? '',
  size: claim.spec?.resources?.requests?.['storage'] ?? 'an unknown size',
  volumeMode: claim.spec?.volumeMode ?? 'Filesystem',
  accessModes: claim.spec?.accessModes ?? [],
});
