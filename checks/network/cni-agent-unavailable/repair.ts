import type { DaemonSet } from 'kubefault/resources';
import { command, podsNotRunning, type Ref, type Repair, toRef } from 'kubefault/sdk';

/** The causes that are problems of the Pods of an agent. */
export const agentFails = { ...podsNotRunning('related'), 'workload/replica-creation-blocked': 'related' } as const;

interface LeftOut {
  readonly related: readonly Ref[];
  readonly notCausedBy: readonly string[];
  readonly fields: readonly string[];
  readonly repair: () => Repair;
}

/** Lets the report find and undo the change with which the agents left out a Node. Their Pods elsewhere are no cause. */
export const whenLeftOut = (agents: readonly DaemonSet[]): LeftOut => ({
  related: agents.map(toRef),
  notCausedBy: Object.keys(agentFails),
  fields: ['nodeSelector', 'nodeAffinity', 'tolerations'],
  repair: () => ({ look: command`kubectl get daemonsets -A` }),
});
