import { Node } from 'kubefault/resources';
import { command, condition, defineCheck, isVirtualNode, lookOnMachine, type Repair, toRef } from 'kubefault/sdk';
import { flannelAddressOf, internalAddressesOf, nodesByAddress, providedAddressesOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'Every Node has a unique InternalIP',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#default-nic-when-using-flannel-as-the-pod-network-in-vagrant',
  subject: Node,
  ignores: ['being-deleted'],
  messages: {
    shared: {
      text: 'has the same InternalIP {address} as {others}',
      repair:
        'Set --node-ip of the kubelet on Node {object.name} to an address that only this Node has, then restart the kubelet.',
    },
    providedOfOther: {
      text: 'has {address} in the annotation alpha.kubernetes.io/provided-node-ip, but that is the InternalIP of {others}',
      repair:
        'Set --node-ip of the kubelet on Node {object.name} to an address of that Node, then restart the kubelet.',
    },
    none: {
      text: 'has no InternalIP, only {addresses}, so kubectl logs and kubectl exec can fail',
      severity: 'medium',
      repair:
        'Set --node-ip of the kubelet on Node {object.name} to an address that only this Node has, then restart the kubelet.',
    },
    sharedInFlannel: {
      text: 'has the same flannel public-ip {address} as {others}',
      repair: 'Add --iface to the arguments in the DaemonSet of flannel. Name the interface that connects the Nodes.',
    },
  },

  examine(node, { cannotTell, derive, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    if (condition(node, 'Ready')?.status === 'Unknown') return skip('has stopped posting its status');
    const addresses = internalAddressesOf(node);
    const { internal, flannel } = derive(nodesByAddress);
    const othersAt = (nodes: readonly Node[] = []): readonly Node[] =>
      nodes.filter(({ metadata }) => metadata.name !== node.metadata.name);
    const repair = (): Repair => ({ look: lookOnMachine(node, command`ip -brief addr`) });
    for (const address of providedAddressesOf(node)) {
      const others = addresses.includes(address) ? [] : othersAt(internal.get(address));
      const names = others.map(({ metadata }) => metadata.name).join(', ');
      if (others.length > 0)
        return report('providedOfOther', { address, others: names }, { related: others.map(toRef), repair });
    }
    if (addresses.length === 0) {
      const known = (node.status?.addresses ?? []).map(({ type, address }) => `${type} ${address}`);
      return known.length > 0
        ? report('none', { addresses: known.join(', ') }, { repair })
        : cannotTell('reports no address');
    }
    for (const address of addresses) {
      const others = othersAt(internal.get(address));
      const names = others.map(({ metadata }) => metadata.name).join(', ');
      if (others.length > 0)
        report('shared', { address, others: names }, { key: address, related: others.map(toRef), repair });
    }
    const address = flannelAddressOf(node);
    if (address === undefined || addresses.includes(address)) return;
    const others = othersAt(flannel.get(address));
    const names = others.map(({ metadata }) => metadata.name).join(', ');
    if (others.length > 0)
      report('sharedInFlannel', { address, others: names }, { related: others.map(toRef), repair });
  },
});
