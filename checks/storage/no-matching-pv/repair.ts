import { PersistentVolume, type PersistentVolumeClaim } from 'kubefault/resources';
import { command, misspelt, type Reader, type Repair, rebindVolume, recreateClaim } from 'kubefault/sdk';
import { mismatch } from './facts.ts';

/** `volumes` are of the class of the claim, or have its volumeName. */
export function repairOf(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
  { list }: Pick<Reader<typeof PersistentVolume>, 'list'>,
): Repair {
  const fitsIfFree = (volume: PersistentVolume): boolean =>
    !mismatch({ ...volume, spec: { ...volume.spec, claimRef: undefined }, status: { phase: 'Available' } }, claim);
  const rebound = rebindVolume(claim, volumes.filter(fitsIfFree));
  if (rebound) return rebound;

  const look = command`kubectl get pv`;
  const { volumeName } = claim.spec ?? {};
  const free = list(PersistentVolume).filter(({ status }) => status?.phase === 'Available');
  const similar =
    volumeName &&
    volumes.length === 0 &&
    misspelt(
      volumeName,
      free.map(({ metadata }) => metadata.name),
    );
  const [volume, another] = free.filter(found => volumes.includes(found) || found.metadata.name === similar);
  if (!volume || another) return { look };
  const { name } = volume.metadata;
  const { accessModes, capacity } = volume.spec ?? {};
  const changes = similar ? [{ volumeName: name }] : [{ resources: { requests: capacity } }, { accessModes }];
  const spec = changes.find(change => !mismatch(volume, { ...claim, spec: { ...claim.spec, ...change } }));
  if (!spec) return { look };
  const effect = `The claim gets PersistentVolume ${name}, with ${capacity?.['storage']} and ${accessModes?.join(', ')}.`;
  return recreateClaim(claim, { spec }, effect);
}
