import type { Pod } from 'kubefault/resources';
import { asInLastSuccess, changeContainer, describe, fieldsOfProgram, ifSeen, input, type Repair } from 'kubefault/sdk';

/** The fields that can cause a problem, by the words of the problem. The first matching row wins. */
const causes: readonly (readonly [problem: RegExp, fields: readonly string[]])[] = [
  [/architecture/, ['container.image', 'container.command', 'nodeSelector', 'nodeAffinity']],
  [/runAsNonRoot|its user/, ['container.image', 'securityContext']],
  [/memory limit/, ['resources']],
  [/still reserved|timed out/, []],
];

export const fieldsOf = (problem: string): readonly string[] =>
  causes.find(([pattern]) => pattern.test(problem))?.[1] ?? fieldsOfProgram;

/** Turning runAsNonRoot off would weaken the Pod. Only the team knows which user can run its program. */
export function repairOf(
  pod: Pod,
  container: string,
  problem: string,
  reader: Parameters<typeof asInLastSuccess>[3],
): Repair {
  const look = describe(pod);
  if (fieldsOf(problem).length === 0)
    return { look, advice: `Repair the container runtime of Node ${pod.spec?.nodeName}.` };
  const fields = ['image', 'command', 'args', 'workingDir', 'securityContext'] as const;
  const earlier = ifSeen(() => asInLastSuccess(pod, container, fields, reader));
  if (earlier || !problem.includes('runAsNonRoot')) return { ...earlier, look };
  return {
    ...changeContainer(pod, container, { securityContext: { runAsUser: input('UID', 'number') } }),
    advice: `Give container ${container} the number of a user other than root that can run its program.`,
  };
}
