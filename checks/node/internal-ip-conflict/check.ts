import { Node } from 'kubefault/resources';
import { condition, defineCheck, isVirtualNode, toRef } from 'kubefault/sdk';
import { flannelAddressOf, internalAddressesOf, nodesByAddress } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'Every Node has an internal address of its own',
  severity: 'high',
  profile: 'platform',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#default-nic-when-using-flannel-as-the-pod-network-in-vagrant',
  subject: Node,
  ignores: ['being-deleted'],
  messages: {
    shared: {
      text: 'has the internal address {address}, and so has {others}',
      repair: 'Set --node-ip=ADDRESS for the kubelet on Node {object.name}, then restart the kubelet.',
    },
    none: {
      text: 'has no internal address, only {addresses}, so kubectl logs and exec can fail there',
      severity: 'medium',
      repair: 'Set --node-ip=ADDRESS for the kubelet on Node {object.name}, then restart the kubelet.',
    },
    sharedInFlannel: {
      text: 'is reached by flannel at {address}, and so is {others}',
      repair:
        'kubectl edit daemonset kube-flannel-ds -n kube-flannel  # add --iface=INTERFACE to the arguments of flannel',
    },
  },

  examine(node, { cannotTell, derive, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    if (condition(node, 'Ready')?.status === 'Unknown') return skip('has stopped posting its status');
    const addresses = internalAddressesOf(node);
    if (addresses.length === 0) {
      const known = (node.status?.addresses ?? []).map(({ type, address }) => `${type} ${address}`);
      return known.length > 0 ? report('none', { addresses: known.join(', ') }) : cannotTell('has no address');
    }
    const { internal, flannel } = derive(nodesByAddress);
    const othersAt = (nodes: readonly Node[] = []): readonly Node[] =>
      nodes.filter(({ metadata }) => metadata.name !== node.metadata.name);
    for (const address of addresses) {
      const others = othersAt(internal.get(address));
      const names = others.map(({ metadata }) => metadata.name).join(', ');
      if (others.length > 0) report('shared', { address, others: names }, { key: address, related: others.map(toRef) });
    }
    const address = flannelAddressOf(node);
    const others = address === undefined || addresses.includes(address) ? [] : othersAt(flannel.get(address));
    const names = others.map(({ metadata }) => metadata.name).join(', ');
    if (address !== undefined && others.length > 0)
      report('sharedInFlannel', { address, others: names }, { related: others.map(toRef) });
  },
});
