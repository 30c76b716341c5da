import { Node, Pod } from 'kubefault/resources';
import {
  command,
  defineCheck,
  distributionOf,
  isControlPlaneNode,
  isLive,
  nameSome,
  plural,
  type Repair,
  tolerates,
} from 'kubefault/sdk';

const key = 'node-role.kubernetes.io/control-plane';
/** Does the Node run workloads on purpose? OpenShift labels such Nodes as workers. */
const isAlsoWorker = (node: Node): boolean =>
  distributionOf(node).schedulesOnControlPlane ??
  Object.hasOwn(node.metadata.labels ?? {}, 'node-role.kubernetes.io/worker');

export default defineCheck({
  version: 1,
  title: 'No control plane Node runs ordinary workloads while there are workers',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/reference/labels-annotations-taints/#node-role-kubernetes-io-control-plane-taint',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Pod],
  messages: {
    untainted: 'is a control plane Node without the taint {key}, and runs {count} of ordinary workloads: {pods}',
  },
  repair: 'Give the Node the taint {key}. Then replace the Pods, so that they move to workers.',

  examine(node, { cannotTell, list, report, settings, skip }) {
    const version = node.status?.nodeInfo?.kubeletVersion;
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    if (list(Node).every(isControlPlaneNode)) return skip('belongs to a cluster without workers');
    if (!version) return cannotTell('reports no kubelet version, so its distribution is unknown');
    if (isAlsoWorker(node)) return skip('is a worker as well');
    if ((node.spec?.taints ?? []).some(taint => taint.effect !== 'PreferNoSchedule')) return;
    const taint = { key, effect: 'NoSchedule' };
    const pods = list(Pod, { node: node.metadata.name }).filter(
      pod =>
        isLive(pod) &&
        !settings.systemNamespaces.includes(pod.metadata.namespace ?? '') &&
        !(pod.spec?.tolerations ?? []).some(toleration => tolerates(toleration, taint)),
    );
    if (pods.length === 0) return;
    const repair = (): Repair => ({
      fix: command`kubectl taint nodes ${node.metadata.name} ${key}:NoSchedule`,
      warning: 'Keeps new Pods away from the Node. The workers need room for these Pods.',
      advice: 'The running Pods stay on the Node until they are replaced.',
    });
    report('untainted', { key, count: plural(pods.length, 'Pod'), pods: nameSome(pods, 3) }, { repair });
  },
});
