import type { Pod } from 'kubefault/resources';
import { changeFlags, manifestOf, mountedFile, type Repair } from 'kubefault/sdk';
import { addressesOf } from './facts.ts';

/** Gives a flag the value that all peers have. */
export function likePeers(pod: Pod, flag: string, ofPeers: string): Repair {
  // A change of the key would make the Secrets and tokens of this Pod useless.
  if (/encryption|service-account/.test(flag)) return {};
  const [address = '', ...further] = addressesOf(pod);
  if (ofPeers.includes('OWN-ADDRESS') && further.length > 0) return {};
  const value = ofPeers.replaceAll('OWN-ADDRESS', address);
  const { spec = {} } = pod;
  if (value.startsWith('/') && !spec.containers?.some(container => mountedFile(spec, container, value))) return {};
  return changeFlags(
    manifestOf(pod),
    { [flag]: value },
    'If the value of this Node is the new one, change the peers instead.',
  );
}
