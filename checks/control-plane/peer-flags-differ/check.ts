import { Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, flagsOf, later, staticComponents, toRef } from 'kubefault/sdk';
import { addressesOf, differences } from './facts.ts';
import { likePeers } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every control plane component has the same file, port and address flags as its peers',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/control-plane-flags/',
  subject: Pod,
  ignores: ['being-deleted'],
  // A change reaches one Node after the other.
  grace: '10m',
  messages: {
    differs: 'sets --{flag} to {value}, but all {count} peers set {expected}',
    missing: 'does not set --{flag}, but all {count} peers set {expected}',
    added: 'sets --{flag} to {value}, but none of its {count} peers sets this flag',
  },
  causedBy: { 'etcd/endpoint-flags-inconsistent': 'same-object', 'etcd/tls-misconfigured': 'same-object' },
  repair: 'Compare /etc/kubernetes/manifests/{component}.yaml on Node {node} with the same file on another Node.',

  examine(pod, { cannotTell, derive, report, skip }) {
    const component = componentOf(pod);
    if (!component) return skip('is not a control plane component');
    // kOps runs a second etcd cluster for Events. Its Pods have another value of the label `k8s-app`.
    const peers = (derive(staticComponents).get(component) ?? []).filter(
      ({ metadata }) =>
        metadata.name !== pod.metadata.name && metadata.labels?.['k8s-app'] === pod.metadata.labels?.['k8s-app'],
    );
    if (peers.length < 2) return skip('has fewer than two peers, so no majority shows the right value');
    if ([pod, ...peers].some(member => !flagsOf(member))) return cannotTell('a command line is not known');
    if ([pod, ...peers].some(member => addressesOf(member).length === 0)) return cannotTell('a Pod IP is not known');
    const { nodeName: node = '(none)' } = pod.spec ?? {};
    // A new mirror Pod means that its manifest has just changed.
    const since = later(...[pod, ...peers].map(({ metadata }) => metadata.creationTimestamp));
    for (const { flag, own, others } of differences(pod, peers)) {
      const at = { key: flag, since, related: peers.map(toRef) };
      const data = { flag, component, node, count: peers.length };
      const value = excerpt(own || '""');
      const expected = excerpt(others || '""');
      if (own === undefined) report('missing', { ...data, expected }, at);
      else if (others === undefined) report('added', { ...data, value }, at);
      else report('differs', { ...data, value, expected }, { ...at, repair: () => likePeers(pod, flag, others) });
    }
  },
});
