import type { Pod } from 'kubefault/resources';
import { asInLastSuccess, changePods, containerNamed, ifSeen, input, type Repair, setResource } from 'kubefault/sdk';

/** Only the team knows what its program needs, so the amount is an input. Without a name, the first limited container counts. */
export function moreMemory(pod: Pod, name: string | undefined, reader: Parameters<typeof asInLastSuccess>[3]): Repair {
  const container = name ?? pod.spec?.containers?.find(({ resources }) => resources?.limits?.['memory'])?.name ?? '';
  const earlier = ifSeen(() => asInLastSuccess(pod, container, ['resources'], reader));
  if (earlier) return earlier;
  const limit = input('LIMIT');
  if (containerNamed(pod, container)?.resources?.limits?.['memory'])
    return setResource(pod, container, 'memory', { limit });
  if (pod.spec?.resources?.limits?.['memory']) return changePods(pod, { resources: { limits: { memory: limit } } });
  return {
    ...setResource(pod, container, 'memory', { request: input('REQUEST') }),
    advice: `Let container ${container} request the memory that it uses, so that the scheduler reserves this memory.`,
  };
}
