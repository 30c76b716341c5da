import { PersistentVolumeClaim, Pod } from 'kubefault/resources';
import {
  type ClaimedVolume,
  changePods,
  claimsOf,
  command,
  isLive,
  misspelt,
  type Reader,
  type Repair,
  workloadOf,
} from 'kubefault/sdk';

/** A new claim would be empty. So a missing claim gets a command only if its name is misspelt. */
export function repairOf(
  pod: Pod,
  { claim, volume }: ClaimedVolume,
  { list }: Pick<Reader<typeof PersistentVolumeClaim | typeof Pod>, 'list'>,
): Repair {
  const { name, namespace = '' } = pod.metadata;
  const claimName = misspelt(
    claim,
    list(PersistentVolumeClaim, { namespace }).map(({ metadata }) => metadata.name),
  );
  // A controller names the claims of volumeClaimTemplates and of ephemeral volumes.
  const isGenerated = [`${volume}-${name}`, `${name}-${volume}`].includes(claim) && pod.metadata.ownerReferences;
  const isOfOthers = list(Pod, { namespace }).some(
    other =>
      isLive(other) &&
      workloadOf(other).name !== workloadOf(pod).name &&
      claimsOf(other).some(used => used.claim === claimName),
  );
  if (claimName === undefined || isGenerated || isOfOthers) return { look: command`kubectl get pvc -n ${namespace}` };
  return changePods(pod, { volumes: [{ name: volume, persistentVolumeClaim: { claimName } }] });
}
