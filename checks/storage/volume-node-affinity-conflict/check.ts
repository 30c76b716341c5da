import { Node, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from 'kubefault/resources';
import {
  allowsNode,
  condition,
  defineCheck,
  isCordoned,
  latest,
  matchesNodeSelector,
  pinnedVolumes,
  toRef,
} from 'kubefault/sdk';
import { formatTerms, obstacle, unusableSince, waitingClaims } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'No Pod is unschedulable because of a volume node affinity conflict',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#node-affinity',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [PersistentVolumeClaim, PersistentVolume, StorageClass, Node],
  grace: '2m',
  messages: {
    noSuchNode: {
      text: 'has no Node that matches the node affinity of {volume} (PersistentVolumeClaim {claim}): {terms}',
      repair: 'Bring back a Node with {terms}. If it is gone, restore the data into a new PersistentVolumeClaim.',
    },
    noUsableNode: {
      text: 'has a volume node affinity conflict for {volume} (PersistentVolumeClaim {claim}): {nodes}',
      repair:
        'Let the Pod run on Node {node}: make the Node usable, or change the nodeSelector, affinity or tolerations of the Pod.',
    },
    noVolumeNear: {
      text: 'is unschedulable wherever StorageClass {storageClass} can bind PersistentVolumeClaim {claim}: {nodes}',
      repair: 'Let the Pod run on a Node with {terms}, or create a volume where the Pod may run.',
    },
    apart: {
      text: 'has a volume node affinity conflict: no usable Node matches all of its volumes {volumes}',
      repair: 'Copy the data of one volume into a new volume with the node affinity of the other volume.',
    },
  },
  fields: ['nodeSelector', 'nodeAffinity', 'tolerations', 'claimName'],
  causedBy: {
    'maintenance/node-left-cordoned': 'related',
    'node/heartbeat-lost': 'related',
    'node/not-ready': 'related',
  },

  examine(pod, { get, list, report, skip }) {
    if (pod.spec?.nodeName) return skip('is scheduled');
    if (pod.spec?.schedulingGates?.length) return skip('is SchedulingGated');
    const volumes = pinnedVolumes(pod, { get });
    const nodesNear = (affinity: (typeof volumes)[number]['affinity']): readonly Node[] =>
      list(Node).filter(node => matchesNodeSelector(affinity, node));
    const pendingSince = condition(pod, 'PodScheduled')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
    let isExplained = false;
    for (const { claim, volume, affinity } of volumes) {
      const near = nodesNear(affinity);
      const data = { volume, claim };
      const obstacles = near.flatMap(node => obstacle(pod, node) ?? []);
      if (obstacles.length < near.length) continue;
      isExplained = true;
      const since = latest([pendingSince, ...near.map(unusableSince)].filter(time => time !== undefined));
      const allowed = near.filter(node => allowsNode(pod, node));
      const at = { key: claim, since, related: allowed.slice(0, 20).map(toRef) };
      if (near.length === 0) report('noSuchNode', { ...data, terms: formatTerms(affinity) }, at);
      else {
        const node = (near.find(isCordoned) ?? near[0])?.metadata.name ?? 'NODE';
        report(
          'noUsableNode',
          { ...data, nodes: obstacles.slice(0, 3).join(', '), node },
          { ...at, repair: () => repairOf(pod, near) },
        );
      }
    }
    const isUsable = (node: Node): boolean =>
      !obstacle(pod, node) && volumes.every(({ affinity }) => matchesNodeSelector(affinity, node));
    if (volumes.length > 1 && !isExplained && !list(Node).some(isUsable))
      report('apart', { volumes: volumes.map(({ volume }) => volume).join(', ') }, { since: pendingSince });

    const waiting = waitingClaims(pod, { get, list });
    if (volumes.length === 0 && waiting.length === 0) return skip('uses no volume with a node affinity');
    for (const { claim, storageClass, affinity } of waiting) {
      const near = nodesNear(affinity);
      const obstacles = near.flatMap(node => obstacle(pod, node) ?? []);
      if (obstacles.length < near.length) continue;
      const terms = formatTerms(affinity);
      const data = { claim, storageClass, terms, nodes: obstacles.slice(0, 3).join(', ') || `no Node has ${terms}` };
      const since = latest([pendingSince, ...near.map(unusableSince)].filter(time => time !== undefined));
      report('noVolumeNear', data, { key: claim, since, related: near.slice(0, 20).map(toRef) });
    }
  },
});
