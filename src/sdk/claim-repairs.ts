import type { PersistentVolume, PersistentVolumeClaim } from '../resources/index.ts';
import type { Repair } from './commands.ts';
import { isBeingDeleted } from './pods.ts';
import { patch, recreate } from './repairs.ts';

/**
 * Gives a claim the retained volume of an earlier claim of the same name. Undefined: none or several of the volumes are such
 * a volume. https://kubernetes.io/docs/concepts/storage/persistent-volumes/#retain
 */
export function rebindVolume(claim: PersistentVolumeClaim, volumes: readonly PersistentVolume[]): Repair | undefined {
  const { name, namespace, uid = null } = claim.metadata;
  const [volume, another] = volumes.filter(found => {
    const { claimRef, persistentVolumeReclaimPolicy = 'Retain' } = found.spec ?? {};
    const isOfEarlier = claimRef?.name === name && claimRef.namespace === namespace && (claimRef.uid ?? uid) !== uid;
    return isOfEarlier && persistentVolumeReclaimPolicy === 'Retain' && !isBeingDeleted(found);
  });
  if (!volume || another) return undefined;
  return {
    fix: patch(volume, { spec: { claimRef: { uid, resourceVersion: null } } }),
    warning: 'The claim gets the data of the earlier claim of the same name.',
  };
}

/** Creates a Pending claim again with other fields, because its spec is immutable. `effect` ends the warning. */
export const recreateClaim = (claim: PersistentVolumeClaim, fields: object, effect: string): Repair => ({
  fix: recreate(claim, fields),
  warning: `Deletes the claim, which has no volume yet, and creates the claim again. ${effect}`,
});
