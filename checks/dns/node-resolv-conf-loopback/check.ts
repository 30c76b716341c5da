import { IsolatedPod, ProbePlaces } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import {
  command,
  defineCheck,
  inOrder,
  isLive,
  kubeadmNode,
  needsFurtherPods,
  onNode,
  placeOn,
  plural,
  type Repair,
  setKubeletField,
} from 'kubefault/sdk';

function useUpstreamFile(node: string): Repair {
  const file = '/run/systemd/resolve/resolv.conf';
  return {
    fix: inOrder(onNode(node, command`test -f ${file}`), setKubeletField(node, 'resolvConf', file)),
    warning: 'Restarts the kubelet. Running Pods keep their resolv.conf until you replace them.',
  };
}

export default defineCheck({
  version: 1,
  title: 'No Node gives its Pods a resolv.conf with only loopback nameservers',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#known-issues',
  subject: Node,
  reads: [Pod],
  documents: [IsolatedPod, ProbePlaces],
  messages: {
    loopback: 'gives Pods with dnsPolicy Default no reachable nameserver: resolv.conf has {servers}',
    inUse: {
      text: 'gives Pods with dnsPolicy Default no reachable nameserver, which affects {pods}: resolv.conf has {servers}',
      severity: 'high',
    },
  },
  repair:
    'Set resolvConf of the kubelet to a file with the upstream nameservers, restart the kubelet, and replace the Pods with dnsPolicy Default.',

  examine(node, { cannotTell, list, read, report, skip }) {
    const place = placeOn(node, { cannotTell, read, skip });
    if (!place) return;
    if (!place.service) return skip(needsFurtherPods);
    const { nameservers } = read(IsolatedPod, { node: node.metadata.name });
    if (nameservers.some(address => !/^127\.|^::1$/.test(address))) return;
    const servers = nameservers.join(', ') || '(none)';
    const at = { node: node.metadata.name };
    report(
      'loopback',
      { servers },
      {
        // systemd-resolved listens on this address, and writes its own nameservers into another file.
        repair: () =>
          nameservers.includes('127.0.0.53') && kubeadmNode({ list }) ? useUpstreamFile(at.node) : undefined,
        instead: () => {
          const users = list(Pod, at).filter(
            pod => isLive(pod) && pod.spec?.dnsPolicy === 'Default' && !pod.spec.hostNetwork,
          );
          return users.length > 0 ? ['inUse', { servers, pods: plural(users.length, 'Pod') }] : undefined;
        },
      },
    );
  },
});
