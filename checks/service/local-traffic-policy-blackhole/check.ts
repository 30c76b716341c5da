import { EndpointSlice, Node, Pod, Service } from 'kubefault/resources';
import {
  defineCheck,
  isControlPlaneNode,
  isLive,
  isReady,
  isVirtualNode,
  lastWritten,
  latest,
  ownerOf,
  patch,
  type Reader,
  readyEndpoints,
  repellingTaints,
  selectedPods,
  slicesOf,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Service with traffic policy Local has ready Pods on the Nodes that need them',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-policies',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, Node, Pod],
  grace: '5m',
  options: {
    minNodes: {
      description: 'Number of Nodes on which a NodePort Service needs a ready Pod',
      type: 'integer',
      minimum: 1,
      default: 2,
    },
  },
  messages: {
    nodePort: {
      text: 'has externalTrafficPolicy Local and a ready Pod only on {serving}, so all other Nodes drop traffic to its NodePort',
      repair: 'Set externalTrafficPolicy to Cluster, or run the Pods on more Nodes.',
    },
    internal: {
      text: 'has internalTrafficPolicy Local and no ready Pod on {nodes}, so traffic from the Pods there is dropped',
      repair: 'Set internalTrafficPolicy to Cluster, or run the Pods as a DaemonSet.',
    },
  },
  fields: ['externalTrafficPolicy', 'internalTrafficPolicy'],

  examine(service, { cannotTell, derive, list, options, report, skip }) {
    const { externalTrafficPolicy, internalTrafficPolicy, type } = service.spec ?? {};
    // A load balancer health-checks each Node, and leaves out the Nodes without a ready Pod.
    const isExternal = externalTrafficPolicy === 'Local' && type === 'NodePort';
    if (!isExternal && internalTrafficPolicy !== 'Local') return skip('routes traffic to any Node');
    const slices = slicesOf(service, { list });
    const endpoints = slices.flatMap(readyEndpoints);
    if (endpoints.length === 0) return skip('has no ready Pod on any Node');
    const serving = new Set(endpoints.flatMap(({ nodeName }) => nodeName ?? []));
    if (endpoints.some(({ nodeName }) => !nodeName)) return cannotTell('an endpoint has no nodeName');
    // While Pods are replaced, a Node can lack a ready Pod for a moment.
    const since = latest([
      ...[lastWritten(service.metadata, 'spec')].flatMap(time => time ?? []),
      ...slices.flatMap(({ metadata }) => lastWritten(metadata, 'endpoints') ?? []),
    ]);

    const workers = derive(readyWorkers);
    if (isExternal && serving.size < Math.min(options.minNodes, workers.length))
      report(
        'nodePort',
        { serving: formatNodes([...serving]) },
        {
          since,
          repair: () => ({
            fix: patch(service, { spec: { externalTrafficPolicy: 'Cluster' } }),
            warning: 'The Pods no longer see the IP addresses of their clients.',
          }),
        },
      );

    if (internalTrafficPolicy !== 'Local') return;
    // A DaemonSet serves the Nodes that it is meant for.
    if (selectedPods(service, { list }).some(pod => ownerOf(pod)?.kind === 'DaemonSet')) return;
    const lacking = workers.filter(node => !serving.has(node) && list(Pod, { node }).some(mayBeClient));
    if (lacking.length > 0)
      report(
        'internal',
        { nodes: formatNodes(lacking) },
        {
          since,
          repair: () => ({
            fix: patch(service, { spec: { internalTrafficPolicy: 'Cluster' } }),
            warning: 'Clients then also reach Pods on other Nodes.',
          }),
        },
      );
  },
});

/** A fact for `derive`: the names of the Ready Nodes that run workloads, as untainted control plane Nodes do. */
const readyWorkers = ({ list }: Reader<typeof Node>): readonly string[] =>
  list(Node)
    .filter(node => isReady(node) && !isVirtualNode(node))
    .filter(node => !isControlPlaneNode(node) || repellingTaints(node).length === 0)
    .map(({ metadata }) => metadata.name);

/** Pods of a DaemonSet and static Pods run on every Node, and seldom need the Service. */
const mayBeClient = (pod: Pod): boolean => isLive(pod) && !['DaemonSet', 'Node'].includes(ownerOf(pod)?.kind ?? '');

const formatNodes = (names: readonly string[]): string =>
  `${names.length === 1 ? 'Node' : 'Nodes'} ${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`;
