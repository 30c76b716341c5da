import { decode } from '../../../decoding/decode.ts';
import { Hidden } from '../../../decoding/hidden-values.ts';
import { toDocumentAnswer } from '../../../decoding/to-document-answer.ts';
import { ApiServerReadyz } from '../../../documents/api-server-health.ts';
import { ControlPlaneMachines } from '../../../documents/control-plane-machines.ts';
import type { Answer } from '../../../documents/document.ts';
import type { KubefaultError } from '../../../errors.ts';
import type { DocumentAnswer, DocumentRequest } from '../../../evidence/document-table.ts';
import type { Interval } from '../../../evidence/interval.ts';
import type { Source } from '../../../evidence/source.ts';
import { Cluster } from '../../../resources/cluster.ts';
import type { Connection } from '../connection.ts';
import { unreadable } from '../unreadable.ts';
import { findMachines } from './find-machines.ts';
import { readMachine } from './read-machine.ts';

export interface Outage {
  readonly error: KubefaultError;
  readonly connection: Connection;
  /** What an API server without etcd has answered. Absent: the API server does not answer at all. */
  readonly answered?: { readonly target: string; readonly version: string; readonly readyz: Answer };
}

export interface OutageOptions {
  /** True if the machines of Nodes may be read. */
  readonly nodeAccess?: boolean | undefined;
  readonly signal: AbortSignal;
}

/**
 * Returns a source for a cluster whose API server cannot be used. Every list is a gap. The object `Cluster` names the
 * outage, and the machines of the control plane can be read.
 */
export async function outageSource(outage: Outage, { nodeAccess, signal }: OutageOptions): Promise<Source> {
  const { error, connection, answered } = outage;
  const gaps = unreadable(error);
  const found = nodeAccess ? await findMachines(connection, signal) : undefined;
  const facts = {
    metadata: { name: 'cluster' },
    version: answered?.version ?? new Hidden('dropped'),
    outage: error.message,
  };

  return {
    ...gaps,
    ...(answered && { target: answered.target }),
    notes: found ? [onlyMachines] : whereToLook(outage, nodeAccess === true),
    async collect(resource, request) {
      const collected = await gaps.collect(resource, request);
      const isExamined = resource.id === Cluster.id && (found ?? answered) !== undefined;
      return isExamined ? { ...collected, objects: [decode(Cluster, { ...facts })], at: now() } : collected;
    },
    async read(request) {
      const { id } = request.document;
      if (id === ApiServerReadyz.id && answered) return toDocumentAnswer(request, answered.readyz, now());
      const canRead = id === ControlPlaneMachines.id && found !== undefined;
      const machines = canRead ? await readMachines(request, connection, signal) : undefined;
      return machines ?? (await gaps.read(request));
    },
  };
}

/** Reads the document `ControlPlaneMachines`. Undefined: no machine can be reached from here. */
export async function readMachines(
  request: DocumentRequest,
  connection: Connection,
  signal: AbortSignal,
): Promise<DocumentAnswer | undefined> {
  // The containers of kind can start or stop between two looks.
  const found = await findMachines(connection, signal);
  if (!found) return undefined;
  const content: ControlPlaneMachines = { ...found, machines: await Promise.all(found.machines.map(readMachine)) };
  return toDocumentAnswer(request, { status: 200, text: JSON.stringify(content) }, now());
}

/** No API server tells the time, so the clock of this machine does. */
function now(): Interval {
  const time = Date.now();
  return { from: time, to: time };
}

const onlyMachines = 'Without the API, only the checks of the layers control-plane and etcd can name a cause.';

/** Five lines for a person who has to find the cause without kubefault. */
const whereToLook = ({ answered }: Outage, nodeAccess: boolean): readonly string[] => [
  answered
    ? 'Look at etcd on each control plane Node. If a provider runs the control plane, ask the provider.'
    : 'Check the address, your VPN and the load balancer. Then look on each control plane Node:',
  '1. Services: systemctl status kubelet containerd; crictl ps -a',
  '2. Logs: tail /var/log/pods/kube-system_etcd-*/*/*.log /var/log/pods/kube-system_kube-apiserver-*/*/*.log',
  '3. Files: ls -l /etc/kubernetes/manifests; kubeadm certs check-expiration',
  nodeAccess
    ? 'No Node was read: this machine is not a control plane Node of the cluster, and does not run it with kind.'
    : 'On such a Node, or for a kind cluster, kubefault run --allow node-access names the cause.',
];
