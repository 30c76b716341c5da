import type { DaemonSet } from '../resources/workloads.ts';

/** DaemonSets of the common network add-ons. Each sets up the Pod network on its Nodes. */
export const knownNetworkAgents: readonly string[] = [
  'calico-node',
  'canal',
  'kube-flannel-ds',
  'kube-flannel',
  'cilium',
  'weave-net',
  'kindnet',
  'antrea-agent',
  'kube-router',
  'ovnkube-node',
  'aws-node',
  'azure-cni',
  'anetd',
];

/**
 * Matches the directories in which container runtimes and Multus look for the configuration and the plugins of the Pod
 * network. Their parent directory differs between clusters.
 */
const networkDirectory = /\/cni\/(net\.d|bin)\/?$/;

/**
 * Does the DaemonSet set up the Pod network of its Nodes, or a part of it? Its name says so, or it mounts a directory
 * of CNI plugins from the host.
 * https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
 */
export const isNetworkAgent = ({ metadata, spec }: DaemonSet, names: readonly string[] = knownNetworkAgents): boolean =>
  names.includes(metadata.name) ||
  (spec?.template?.spec?.volumes ?? []).some(({ hostPath }) => networkDirectory.test(hostPath?.path ?? ''));
