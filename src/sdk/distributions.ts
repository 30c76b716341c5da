import type { APIService } from '../resources/api-service.ts';
import type { Node } from '../resources/node.ts';

/** How the Nodes of a distribution differ from those of kubeadm. */
export interface Distribution {
  /** Undefined: no known distribution. */
  readonly name?: string;
  /** The Node stands for a service instead of a machine, and runs no DaemonSets. */
  readonly isVirtual?: true;
  /** Another program writes the status of the Node. Its version and conditions are not those of a kubelet. */
  readonly lacksKubelet?: true;
  /** kube-proxy runs on the Node, and has no Pod. */
  readonly embedsKubeProxy?: true;
  /** The CNI agent always runs on the Node, and has no Pod. */
  readonly embedsCniAgent?: true;
  /** Flannel runs on the Node without a Pod, unless it is turned off. */
  readonly embedsFlannel?: true;
  /** Cluster DNS runs on the Node, and needs no Service. */
  readonly embedsDns?: true;
  /** Addresses at which the platform can answer the DNS queries of Pods, beside the Service of cluster DNS. */
  readonly dnsAddresses?: readonly string[];
  /** An autoscaler outside of the cluster adds Nodes. */
  readonly addsNodes?: true;
  /** Control plane Nodes have no taint, because they are meant to run workloads. */
  readonly schedulesOnControlPlane?: true;
}

const hasLabel =
  (key: string, value?: string) =>
  ({ metadata: { labels = {} } }: Node): boolean =>
    value === undefined ? Object.hasOwn(labels, key) : labels[key] === value;

const hasVersionSuffix =
  (suffix: string) =>
  ({ status }: Node): boolean =>
    status?.nodeInfo?.kubeletVersion?.includes(suffix) ?? false;

const isVirtualKubelet = (node: Node): boolean =>
  hasLabel('type', 'virtual-kubelet')(node) ||
  (node.spec?.taints ?? []).some(({ key }) => key?.startsWith('virtual-kubelet.io/'));

const eksComputeType = 'eks.amazonaws.com/compute-type';

/** The first row that matches counts. A Node of vCluster can have the version of k3s. */
const distributions: readonly (readonly [matches: (node: Node) => boolean, Distribution])[] = [
  // https://virtual-kubelet.io/docs/architecture/
  [isVirtualKubelet, { name: 'Virtual Kubelet', isVirtual: true, lacksKubelet: true }],
  // https://www.vcluster.com/docs/vcluster/configure/vcluster-yaml/sync/from-host/nodes
  [hasLabel('vcluster.loft.sh/fake-node', 'true'), { name: 'vCluster', isVirtual: true, lacksKubelet: true }],
  // https://docs.aws.amazon.com/eks/latest/userguide/fargate.html
  [hasLabel(eksComputeType, 'fargate'), { name: 'EKS Fargate', isVirtual: true }],
  // https://docs.aws.amazon.com/eks/latest/userguide/automode.html
  [
    hasLabel(eksComputeType, 'auto'),
    { name: 'EKS Auto Mode', embedsKubeProxy: true, embedsCniAgent: true, embedsDns: true, addsNodes: true },
  ],
  // https://cloud.google.com/kubernetes-engine/docs/how-to/cloud-dns
  [hasLabel('cloud.google.com/gke-nodepool'), { name: 'GKE', dnsAddresses: ['169.254.169.254'] }],
  // https://learn.microsoft.com/azure/aks/localdns-custom
  [hasLabel('kubernetes.azure.com/cluster'), { name: 'AKS', dnsAddresses: ['169.254.10.10', '169.254.10.11'] }],
  [hasLabel('microk8s.io/cluster'), { name: 'MicroK8s', embedsKubeProxy: true }],
  [hasLabel('minikube.k8s.io/name'), { name: 'minikube', schedulesOnControlPlane: true }],
  [hasVersionSuffix('+rke2'), { name: 'RKE2', schedulesOnControlPlane: true }],
  [
    hasVersionSuffix('+k3s'),
    { name: 'k3s', embedsKubeProxy: true, embedsFlannel: true, schedulesOnControlPlane: true },
  ],
];

/** The distribution of a Node, found by its labels, taints and kubelet version. An unknown distribution has no fields. */
export const distributionOf = (node: Node): Distribution => distributions.find(([matches]) => matches(node))?.[1] ?? {};

/** Does the Node stand for a service instead of a machine? Such a Node runs no DaemonSets. */
export const isVirtualNode = (node: Node): boolean => distributionOf(node).isVirtual === true;

/**
 * Is this a cluster of EKS Auto Mode, which serves NodeClasses and NodePools? Its Karpenter runs outside of the cluster,
 * so that an idle cluster needs no Node.
 * https://docs.aws.amazon.com/eks/latest/userguide/create-node-pool.html
 */
export const isEksAutoMode = (apiServices: readonly APIService[]): boolean =>
  ['v1.eks.amazonaws.com', 'v1.karpenter.sh'].every(name => apiServices.some(({ metadata }) => metadata.name === name));
