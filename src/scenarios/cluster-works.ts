import type { BrokenCluster } from '../testing/define-scenario.ts';

/** For each kind, says whether an object does its work. No check is involved, because the checks are under test. */
const works: Readonly<Record<string, (object: any) => boolean>> = {
  Deployment: ({ spec, status }) =>
    spec.replicas === 0 ||
    [status.replicas, status.updatedReplicas, status.availableReplicas].every(count => count === spec.replicas),
  StatefulSet: ({ spec, status }) => (status.readyReplicas ?? 0) === spec.replicas,
  DaemonSet: ({ status }) => status.numberReady === status.desiredNumberScheduled,
  Pod: pod =>
    pod.metadata.ownerReferences?.some(({ kind }: any) => kind !== 'Node') ||
    pod.status.phase === 'Succeeded' ||
    isReady(pod),
  Job: ({ status }) => status.succeeded > 0 || status.ready > 0,
  PersistentVolumeClaim: ({ status }) => status.phase === 'Bound',
  EndpointSlice: ({ endpoints }) => (endpoints ?? []).some(({ conditions }: any) => conditions.ready),
  Node: node => isReady(node),
};

const isReady = ({ status }: any): boolean =>
  (status.conditions ?? []).some(({ type, status }: any) => type === 'Ready' && status === 'True');

/**
 * The test of health that every scenario has. Rejects unless the Nodes are Ready, and the workloads, Services and claims
 * of the scenario and of kube-system work.
 */
export async function assertClusterWorks({ kubectl, namespace }: BrokenCluster): Promise<void> {
  const kinds = Object.keys(works).join(',');
  for (const where of [namespace, 'kube-system']) {
    const { items } = JSON.parse(await kubectl(['get', kinds, '-n', where, '-o', 'json'])) as { readonly items: any[] };
    const broken = items.find(object => !object.metadata.deletionTimestamp && !works[object.kind]?.(object));
    if (broken) throw new Error(`${broken.kind} ${broken.metadata.name} does not work`);
  }
}
