import { ApiServerCertificate } from '../documents/api-server-certificate.ts';
import { ApiServerLivez, ApiServerReadyz } from '../documents/api-server-health.ts';
import { ApiServerMetrics } from '../documents/api-server-metrics.ts';
import { KubeProxyLivez } from '../documents/kube-proxy-health.ts';
import { KubeletConfigz } from '../documents/kubelet-configz.ts';
import { KubeletHealthz } from '../documents/kubelet-healthz.ts';
import { KubeletMetrics } from '../documents/kubelet-metrics.ts';
import { KubeletStatsSummary } from '../documents/kubelet-stats-summary.ts';
import { PodLog } from '../documents/pod-log.ts';
import type { DocumentRequest } from '../evidence/document-table.ts';
import type { Table } from '../evidence/table.ts';
import { builtinResources } from '../resources/builtin-resources.ts';
import { type AnyResource, Cluster, Node, Pod } from '../resources/index.ts';
import { CustomResource } from '../sdk/custom-resources/resources.ts';
import { type ContainerStatus, containerStatuses, isFinished } from '../sdk/pods.ts';
import type { Evidence } from './collect.ts';
import { capabilityOf, type Plan } from './plan.ts';

/** Reads the evidence that a recording keeps and that no check of the run has read. */
export async function completeForRecording(evidence: Evidence, plan: Plan): Promise<void> {
  const listed = new Set(evidence.tables.map(({ resource }) => resource.id));
  await evidence.list(resourcesToRecord(plan).filter(({ id }) => !listed.has(id)));
  await evidence.listFamilies([CustomResource]);
  for (const wants of documentsToRecord(evidence.tables, evidence.namespaces)) await evidence.fetch(wants);
}

/**
 * The resources whose lists a recording keeps: every built-in resource that the run may read, and the resources of the
 * plan. Later versions have checks that read more resources. These versions can then examine the recording too.
 */
export function resourcesToRecord({ resources, allowed }: Pick<Plan, 'resources' | 'allowed'>): readonly AnyResource[] {
  const readable = [Cluster, ...builtinResources, ...resources].filter(resource => allowed.has(capabilityOf(resource)));
  const unique = new Map(readable.map(resource => [resource.id, resource]));
  return [...unique.values()].toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

/**
 * The documents that a recording keeps, even if no check has read them. The lists are fetched one after another. Each
 * kind of document has a budget, so the most useful logs come first. A document over the budget is a gap of the
 * recording.
 *
 * @param namespaces the namespaces of `-n`. Logs of other namespaces can have data of other teams, and are left out
 */
export function documentsToRecord(
  tables: readonly Table[],
  namespaces?: readonly string[],
): readonly (readonly DocumentRequest[])[] {
  const objectsOf = <T>(id: string): readonly T[] =>
    (tables.find(({ resource }) => resource.id === id)?.objects ?? []) as readonly T[];
  const pods = objectsOf<Pod>(Pod.id).filter(({ metadata }) => namespaces?.includes(metadata.namespace ?? '') ?? true);
  const keysOfNodes = objectsOf<Node>(Node.id).map(({ metadata }) => ({ node: metadata.name }));

  const logsOfTroubledContainers = pods.flatMap(pod => {
    const troubled = containerStatuses(pod).filter(status => hasTrouble(pod, status));
    return logsOf(pod, troubled);
  });
  const logsOfSystem = pods
    .filter(({ metadata }) => metadata.namespace === 'kube-system')
    .flatMap(pod => logsOf(pod, containerStatuses(pod)));
  const answersOfApiServer = [ApiServerReadyz, ApiServerLivez, ApiServerCertificate, ApiServerMetrics].map(
    document => ({
      document,
      key: {},
    }),
  );
  const documentsOfNodes = [KubeletConfigz, KubeletHealthz, KubeletStatsSummary, KubeletMetrics, KubeProxyLivez];
  const answersOfKubelets = documentsOfNodes.flatMap(document => keysOfNodes.map(key => ({ document, key })));
  return [logsOfTroubledContainers, logsOfSystem, answersOfApiServer, answersOfKubelets];
}

/** Was the container restarted, or is it not ready? A container of a finished Pod may end with exit code 0. */
function hasTrouble(pod: Pod, status: ContainerStatus): boolean {
  const isWell = status.ready === true || (isFinished(pod) && status.state?.terminated?.exitCode === 0);
  return hasRestarted(status) || !isWell;
}

const hasRestarted = ({ restartCount = 0 }: ContainerStatus): boolean => restartCount > 0;

/** The logs of these containers. If a container was restarted, the log of its previous run is included. */
const logsOf = ({ metadata }: Pod, containers: readonly ContainerStatus[]): readonly DocumentRequest[] =>
  containers.flatMap(status => {
    const key = { namespace: metadata.namespace ?? '', pod: metadata.name, container: status.name ?? '' };
    const keys = hasRestarted(status) ? [key, { ...key, previous: true }] : [key];
    return keys.map(each => ({ document: PodLog, key: each }));
  });
