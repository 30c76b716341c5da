import { Node, Pod, ReplicaSet, Service, StatefulSet } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  isControlPlaneNode,
  isDnsService,
  isLive,
  isReady,
  later,
  ownerOf,
  selectedPods,
  withNodes,
} from 'kubefault/sdk';
import { obstacleOn } from 'kubefault/sdk/rehearsal';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every Service with several Pods keeps a Ready Pod if one Node is drained',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [Pod, Node],
  enriches: [ReplicaSet, StatefulSet],
  options: {
    minAge: {
      description: 'Older Pods count even if no other Node was Ready when they were created',
      type: 'string',
      format: 'duration',
      default: '24h',
    },
    includeControlPlane: {
      description: 'Also report Pods on a control plane Node, where kubeadm and kind leave all Pods of cluster DNS',
      type: 'boolean',
      default: false,
    },
  },
  fields: ['nodeName', 'affinity', 'topologySpreadConstraints'],
  messages: {
    oneNode: {
      text: 'has all {count} Ready Pods on Node {node}, so a drain or failure of that Node causes an outage',
    },
    dnsOnOneNode: {
      text: 'has all {count} Ready Pods of cluster DNS on Node {node}, so a drain or failure of that Node causes an outage',
      severity: 'high',
    },
  },
  repair: 'Recreate one of the Pods on another Node.',
  causedBy: { 'node/not-ready': 'related', 'maintenance/node-left-cordoned': 'cluster-wide' },

  examine(service, { cannotTell, derive, list, older, options, report, settings, skip }) {
    const { clusterIP, selector, type } = service.spec ?? {};
    if (type === 'ExternalName' || !selector) return skip('selects no Pods');
    if (clusterIP === 'None') return skip('is headless, so its clients choose the Pods themselves');
    const pods = selectedPods(service, { list }).filter(pod => isLive(pod) && isReady(pod));
    const [pod] = pods;
    if (!pod || pods.length < 2) return skip('has fewer than two Ready Pods');
    const [node, ...furtherNodes] = new Set(pods.map(({ spec }) => spec?.nodeName ?? ''));
    if (!node || furtherNodes.includes('')) return cannotTell('has a Ready Pod without spec.nodeName');
    if (furtherNodes.length > 0) return;
    const nodes = list(Node);
    const isControlPlane = nodes.some(found => found.metadata.name === node && isControlPlaneNode(found));
    if (isControlPlane && !options.includeControlPlane) return skip('has its Pods on a control plane Node');
    const others = nodes.filter(other => other.metadata.name !== node && !obstacleOn(other, pod));
    if (others.length === 0) return skip('has Pods that no other Node can run');
    const since = later(...pods.map(({ metadata }) => metadata.creationTimestamp));
    if (!since) return cannotTell('has a Pod without a creationTimestamp');
    const hadChoice = others.some(
      other => Date.parse(condition(other, 'Ready')?.lastTransitionTime ?? '') < Date.parse(since),
    );
    // The scheduler tries to spread the Pods of one workload, but not the Pods of different workloads.
    const [owner, ...otherOwners] = new Set(pods.map(({ metadata }) => ownerOf({ metadata })?.name));
    const areOfOneWorkload = owner !== undefined && otherOwners.length === 0;
    if (!(hadChoice && areOfOneWorkload) && !older(since, options.minAge))
      return skip('has new Pods that can share a Node by chance');
    const message = isDnsService(service, settings, { derive }) ? 'dnsOnOneNode' : 'oneNode';
    report(
      message,
      { count: pods.length, node },
      {
        since,
        related: withNodes(pods),
        repair: reader => repairOf(pod, reader),
      },
    );
  },
});
