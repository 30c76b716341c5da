import { Malformed } from '../resources/malformed.ts';
import type { Permission } from './permission.ts';
import { podPermissions } from './permission.ts';

/** The permissions for Pods that read the machines of Nodes. They are needed only if the user allows such Pods. */
export const machinePods: readonly Permission[] = podPermissions('kubefault-node-access').map(permission => ({
  ...permission,
  ifAllowed: 'privileged-pods' as const,
}));

/** The key of documents that come from the machine of a Node. */
export interface NodeMachineKey {
  readonly node: string;
  /** `spec.providerID` of the Node. It says how to reach the machine. */
  readonly providerID: string;
  /** `status.nodeInfo.machineID` of the Node. An answer from another machine is refused. */
  readonly machineID: string;
}

/**
 * Returns the lines that a script prints between `machine <id>` and `end`.
 *
 * @throws Malformed if the output is incomplete or comes from something else.
 */
export function linesOfMachine(output: string): { readonly machine: string; readonly lines: readonly string[] } {
  const [first = '', ...lines] = output.trimEnd().split('\n');
  if (!first.startsWith('machine ') || lines.at(-1) !== 'end')
    throw new Malformed('expected lines from "machine" to "end"');
  return { machine: first.slice('machine '.length).trim(), lines: lines.slice(0, -1) };
}

/**
 * Refuses the answer of another machine.
 *
 * @throws Malformed
 */
export function assertMachine(machine: string | undefined, { node, machineID }: NodeMachineKey): void {
  if (machine !== machineID || !machine)
    throw new Malformed(`expected an answer of Node ${node} (machine ${machineID}), found machine ${machine}`);
}
