import { Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  flagValue,
  isControlPlaneNode,
  isReady,
  showKubeletJournal,
  staticComponents,
  withNodes,
} from 'kubefault/sdk';
import { writeManifest } from './repair.ts';

/** Every installer that uses static Pods runs these components side by side. */
const sideBySide = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** RKE2 can run etcd on some control plane Nodes only. It sets this label there. */
const hasEtcdRole = ({ metadata }: Node): boolean =>
  Object.hasOwn(metadata.labels ?? {}, 'node-role.kubernetes.io/etcd');

const hasCommandLine = ({ spec }: Pod): boolean =>
  (spec?.containers ?? []).some(({ command = [], args = [] }) => command.length + args.length > 0);

const usesOwnEtcd = ({ spec }: Pod): boolean =>
  (spec?.containers ?? []).some(container =>
    /\/\/(127\.0\.0\.1|localhost|\[::1\]):/.test(flagValue(container, 'etcd-servers') ?? ''),
  );

export default defineCheck({
  version: 1,
  title: 'Every control plane Node runs all of its static Pod components',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/#generate-static-pod-manifests-for-control-plane-components',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Pod],
  grace: '3m',
  messages: {
    missing: 'does not run {component}',
    missingEverywhere: {
      escalates: 'missing',
      text: 'does not run {component}, and no other Node has a Ready {component}',
      severity: 'critical',
    },
    none: {
      text: 'runs no component of the control plane, although other control plane Nodes do',
      severity: 'medium',
      confidence: 'suspected',
      repair: 'Check staticPodPath in /var/lib/kubelet/config.yaml, and the manifests in that directory.',
    },
  },
  repair: 'Restore /etc/kubernetes/manifests/{component}.yaml on Node {object.name}, or correct its YAML.',
  causedBy: {
    'control-plane/static-pod-source-broken': 'same-node',
    'node/kubelet-unhealthy': 'same-node',
  },

  examine(node, { cannotTell, derive, list, report, skip }) {
    const { name } = node.metadata;
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    const pods = derive(staticComponents);
    if (!sideBySide.some(component => pods.has(component)))
      return skip('no Node runs the control plane as static Pods');
    const ready = condition(node, 'Ready')?.status;
    if (ready === 'False') return skip('is NotReady');
    if (ready !== 'True') return cannotTell('does not report its status, so its mirror Pods may be outdated');

    const podHere = (component: string) => pods.get(component)?.find(({ spec }) => spec?.nodeName === name);
    if (!sideBySide.some(podHere)) return report('none', {}, { repair: () => ({ look: showKubeletJournal(node) }) });
    const server = podHere('kube-apiserver');
    if (pods.has('etcd') && server && !hasCommandLine(server))
      cannotTell('the flags of its API server are not known, so etcd may belong on this Node');
    const ownsEtcd =
      pods.has('etcd') && server && usesOwnEtcd(server) && (hasEtcdRole(node) || !list(Node).some(hasEtcdRole));
    for (const component of [...sideBySide, ...(ownsEtcd ? ['etcd'] : [])].filter(expected => !podHere(expected))) {
      const peers = pods.get(component) ?? [];
      const hasHealthyPeer = (): boolean => peers.some(isReady);
      report(
        'missing',
        { component },
        {
          key: component,
          related: withNodes(peers),
          hasHealthyPeer,
          repair: reader => writeManifest(node, component, reader),
        },
      );
    }
  },

  evidence: ({ metadata }, { derive }) =>
    [...derive(staticComponents)].map(([component, pods]) => {
      const nodes = pods.map(({ spec }) => spec?.nodeName ?? '(none)');
      return `${component} runs on ${nodes.includes(metadata.name) ? 'this Node' : nodes.join(', ')}`;
    }),
});
