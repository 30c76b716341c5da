import { CronJob, Job, Node, Pod } from 'kubefault/resources';
import {
  allowsNode,
  changePods,
  defineCheck,
  isTaintOfCondition,
  madeByOther,
  nameSomeNodes,
  type PodController,
  podOfDaemonSet,
  podSpecOf,
  type Repair,
  toRef,
  untolerated,
  wantsPods,
  workloads,
} from 'kubefault/sdk';

const removed = 'node-role.kubernetes.io/master';
const current = 'node-role.kubernetes.io/control-plane';

/** Could the Pod run on the Node if the Node were healthy and not cordoned? */
const suits = (pod: Pod, node: Node): boolean =>
  allowsNode(pod, node) && untolerated(pod, node).every(isTaintOfCondition);

export default defineCheck({
  version: 1,
  title: 'No workload targets control plane Nodes by the label or taint that Kubernetes v1.24 removed',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/reference/labels-annotations-taints/#node-role-kubernetes-io-control-plane-taint',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  reads: [Node],
  messages: {
    nowhere: {
      text: `cannot run on any Node, because it uses ${removed}; with ${current} it could run on {nodes}`,
      severity: 'high',
    },
    misses: `does not run on {nodes}, because it tolerates ${removed} and not ${current}`,
  },
  repair: `Replace ${removed} with ${current} in the nodeSelector, the node affinity and the tolerations.`,
  fields: ['nodeSelector', 'nodeAffinity', 'tolerations'],

  examine(object, { cannotTell, list, report, skip }) {
    const made = madeByOther(object);
    if (made) return skip(made);
    // A DaemonSet that matches no Node has no desired Pods. That can be the fault.
    if (object.kind !== 'Pod' && object.kind !== 'DaemonSet' && !wantsPods(object)) return skip('needs no Pods');
    const { metadata } = object;
    const spec = podSpecOf(object);
    if (!spec) return cannotTell('has no Pod template');
    const pod: Pod =
      object.kind === 'DaemonSet' ? podOfDaemonSet(object) : { kind: 'Pod', apiVersion: 'v1', metadata, spec };
    const { affinity, nodeSelector, tolerations } = pod.spec ?? {};
    const requirements = JSON.stringify({
      affinity: { nodeAffinity: affinity?.nodeAffinity },
      nodeSelector,
      tolerations,
    });
    if (!requirements.includes(removed)) return;
    const corrected: Pod = { ...pod, spec: JSON.parse(requirements.replaceAll(removed, current)) };

    const nodes = list(Node);
    const gained = nodes.filter(node => !suits(pod, node) && suits(corrected, node));
    if (gained.length === 0) return;
    const hasNode = nodes.some(node => suits(pod, node));
    const data = { nodes: nameSomeNodes(gained) };
    const at = { related: gained.map(toRef), repair: () => useCurrentLabel(object) };
    if (!hasNode) report('nowhere', data, at);
    else if (object.kind === 'DaemonSet') report('misses', data, at);
  },
});

/** The old toleration stays, because older Nodes can still have the old taint. */
function useCurrentLabel(object: Pod | PodController): Repair {
  const { affinity, nodeSelector = {}, tolerations = [] } = podSpecOf(object) ?? {};
  const added = tolerations.flatMap(toleration => (toleration.key === removed ? { ...toleration, key: current } : []));
  const terms = JSON.stringify(affinity?.nodeAffinity ?? {});
  return changePods(object, {
    nodeSelector: removed in nodeSelector ? { [removed]: null, [current]: nodeSelector[removed] } : undefined,
    affinity: terms.includes(removed) ? { nodeAffinity: JSON.parse(terms.replaceAll(removed, current)) } : undefined,
    tolerations: added.length > 0 ? [...tolerations, ...added] : undefined,
  });
}
