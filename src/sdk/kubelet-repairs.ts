import type { Node } from '../resources/node.ts';
import { type Command, command, onNode, type Repair } from './commands.ts';
import { distributionOf } from './distributions.ts';
import { whyNoScriptRunsOn } from './node-machines.ts';
import { isControlPlaneNode, runtimeServiceOf } from './nodes.ts';
import { describe, editFile, inOrder, restartUnit, showJournal } from './repairs.ts';

/** The systemd units that run the kubelet as a part of another program: on the control plane, and on workers. */
const embeddingUnits: Readonly<Record<string, readonly [string, string]>> = {
  k3s: ['k3s', 'k3s-agent'],
  RKE2: ['rke2-server', 'rke2-agent'],
  MicroK8s: ['snap.microk8s.daemon-kubelite', 'snap.microk8s.daemon-kubelite'],
};

/** The systemd unit that runs the kubelet of a Node. Undefined: the Node has no Linux shell. */
export function unitOfKubelet(node: Node): string | undefined {
  if (whyNoScriptRunsOn(node)) return undefined;
  return embeddingUnits[distributionOf(node).name ?? '']?.[isControlPlaneNode(node) ? 0 : 1] ?? 'kubelet';
}

/** The systemd unit that runs the container runtime of a Node. Undefined: the Node has no Linux shell. */
export function unitOfRuntime(node: Node): string | undefined {
  const unit = unitOfKubelet(node);
  if (unit === undefined) return undefined;
  // k3s and RKE2 start their own containerd.
  if (node.status?.nodeInfo?.containerRuntimeVersion?.includes('-k3s')) return unit;
  return distributionOf(node).name === 'MicroK8s' ? 'snap.microk8s.daemon-containerd' : runtimeServiceOf(node);
}

/** A command that reads the machine of a Node. If the Node has no Linux shell, the command describes the Node instead. */
export const lookOnMachine = (node: Node, line: Command): Command =>
  whyNoScriptRunsOn(node) ? describe(node) : onNode(node.metadata.name, line);

/** Shows the end of the log of a kubelet: see `lookOnMachine`. */
export const showKubeletJournal = (node: Node): Command =>
  lookOnMachine(node, showJournal(node.metadata.name, unitOfKubelet(node) ?? 'kubelet'));

/** Restarts a kubelet that has stopped reporting. `state` is the `ActiveState` of its unit, if the state is known. */
export function reviveKubelet(node: Node, state?: string): Repair {
  const [unit, look] = [unitOfKubelet(node), showKubeletJournal(node)];
  if (state === 'activating')
    return { look, advice: 'The kubelet ends after each start. Correct the last error in its log.' };
  if (state === 'active')
    return { look, advice: 'The kubelet runs. Check its log, and the network between the Node and the API server.' };
  if (unit === undefined) return { look };
  const warning = 'Helps only if the kubelet was stopped or hangs. If the machine is off, start the machine.';
  return { fix: restartUnit(node.metadata.name, unit), look, warning: state === 'inactive' ? undefined : warning };
}

/** Sets a top-level field in the configuration file that kubeadm writes for a kubelet, and restarts the kubelet. */
export function setKubeletField(node: string, field: string, value: string): Command {
  const file = '/var/lib/kubelet/config.yaml';
  const edit = editFile(node, file, `/^${field}:/d; /^kind:/a ${field}: ${value}`);
  return inOrder(edit, command`systemctl restart kubelet`);
}
