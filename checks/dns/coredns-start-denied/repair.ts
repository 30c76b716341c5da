import type { Pod } from 'kubefault/resources';
import { changeContainer, describe, type Repair } from 'kubefault/sdk';

/** The binary of CoreDNS has the capability NET_BIND_SERVICE, and does not start in a container that drops it. */
export function repairOf(pod: Pod, name: string): Repair {
  const container = pod.spec?.containers?.find(candidate => candidate.name === name);
  const { add = [], drop = [] } = container?.securityContext?.capabilities ?? {};
  const needed = 'NET_BIND_SERVICE';
  const isDropped = drop.includes(needed) || (drop.some(word => word.toUpperCase() === 'ALL') && !add.includes(needed));
  if (!isDropped) return { look: describe(pod) };
  const capabilities = { add: [...new Set([...add, needed])], drop: drop.filter(word => word !== needed) };
  return changeContainer(pod, name, { securityContext: { capabilities } });
}
