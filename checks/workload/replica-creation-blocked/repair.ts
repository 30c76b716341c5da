import {
  type Command,
  command,
  describe,
  fieldsOfPlacement,
  fieldsOfProgram,
  type PodCreator,
  type Ref,
} from 'kubefault/sdk';

const ofSecurity = ['securityContext', 'hostNetwork', 'hostPID', 'hostIPC', 'hostPort', 'volumes'];

/** The fields that can cause a refusal, by the words of the problem. The first matching row wins. */
const causes: readonly (readonly [problem: RegExp, fields: readonly string[]])[] = [
  [/ServiceAccount/, ['serviceAccountName']],
  [/ResourceQuota|LimitRange/, ['resources']],
  [/PodSecurity/, ofSecurity],
  [/PriorityClass/, ['priorityClassName']],
  [/RuntimeClass/, ['runtimeClassName']],
  [/denies the Pod|is invalid/, [...fieldsOfProgram, ...fieldsOfPlacement, ...ofSecurity, 'labels']],
];

export const fieldsOf = (problem: string): readonly string[] =>
  causes.find(([pattern]) => pattern.test(problem))?.[1] ?? [];

/** Shows the object that refuses the Pods. If the refusal names a missing object, shows the objects that exist. */
export function lookAt(named: Ref | undefined, workload: PodCreator): Command {
  if (!named) return describe(workload);
  if (!['ServiceAccount', 'PriorityClass', 'RuntimeClass'].includes(named.kind)) return describe(named);
  return command`kubectl get ${named.kind.toLowerCase()} ${named.namespace !== undefined && command`-n ${named.namespace}`}`;
}
