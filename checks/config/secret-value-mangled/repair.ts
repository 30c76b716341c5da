import type { Pod, Secret } from 'kubefault/resources';
import { command, formatRef, hasRollout, inOrder, input, patch, type Repair, workloadOf } from 'kubefault/sdk';

const maxWorkloads = 10;

/** Removes the line breaks at the end of the last string of a patch. */
const trim = String.raw`s/(\\[rn])+"[}][}]$/"}}/`;

/** kubectl reads the value and writes the patch, so the value appears neither in the report nor in the history of a shell. */
export function repairOf(secret: Secret, key: string, problem: string, users: readonly Pod[]): Repair | undefined {
  if (secret.immutable)
    return { advice: 'The Secret is immutable. Create the Secret again with the plain value. Then restart the Pods.' };
  if (problem === 'binary') return { fix: patch(secret, { stringData: { [key]: input('VALUE') } }) };
  const name = JSON.stringify(key);
  const field = problem === 'line-break' ? 'stringData' : 'data';
  const template = `{"${field}":{ {{- printf "%q:%q" ${name} (index .data ${name} | base64decode) -}} }}`;
  const trimmed = problem === 'line-break' && command`| sed -E ${trim}`;
  const write = command`kubectl get ${secret} -o go-template=${template} ${trimmed} | kubectl patch ${secret} --patch-file /dev/stdin`;
  const rolling = new Map(
    users
      .filter(hasRollout)
      .map(workloadOf)
      .map(ref => [formatRef(ref), ref]),
  );
  const restarts = [...rolling.values()].slice(0, maxWorkloads).map(ref => command`kubectl rollout restart ${ref}`);
  const areAllRestarted = users.every(hasRollout) && rolling.size <= maxWorkloads;
  return {
    fix: inOrder(write, ...restarts),
    warning: `Changes the value. A server that was set up with the old value then refuses the login.${restarts.length > 0 ? ' Replaces the Pods.' : ''}`,
    advice: areAllRestarted ? undefined : 'Afterwards, restart the other Pods that use the key.',
  };
}
