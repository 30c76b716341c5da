import { certManager } from '../add-ons/cert-manager.ts';
import { clusterAutoscaler } from '../add-ons/cluster-autoscaler.ts';
import { ebsDriver } from '../add-ons/csi-driver.ts';
import { externalDns } from '../add-ons/external-dns.ts';
import { ingressNginx } from '../add-ons/ingress-nginx.ts';
import { kubePrometheusStack } from '../add-ons/kube-prometheus-stack.ts';
import type { ClusterBuilder } from '../cluster-builder.ts';
import { coreDns, kubeProxyDaemonSet, leaders, networkAgent } from '../common-parts.ts';
import { brokenDns, brokenNetworkAgent, brokenProxy, lostNode, silentScheduler } from '../faults.ts';
import type { ClusterKind } from '../kind.ts';

const machines = ['a', 'b', 'c'].map((zone, i) => ({
  zone: `eu-central-1${zone}`,
  name: `ip-10-0-0-${i + 10}.eu-central-1.compute.internal`,
}));
const names = machines.map(({ name }) => name);
const [first = ''] = names;
const fargate = 'fargate-ip-10-0-9-9.eu-central-1.compute.internal';

/** Each Pod on Fargate has a Node of its own. */
function fargateNode(cluster: ClusterBuilder, name: string): void {
  cluster.node(name, {
    labels: { 'eks.amazonaws.com/compute-type': 'fargate', 'topology.kubernetes.io/zone': 'eu-central-1a' },
    spec: { taints: [{ key: 'eks.amazonaws.com/compute-type', value: 'fargate', effect: 'NoSchedule' }] },
    info: { kubeletVersion: `${cluster.version}-eks-ecaa3a6`, osImage: 'Amazon Linux 2' },
  });
}

function workloadOnFargate(cluster: ClusterBuilder): void {
  fargateNode(cluster, fargate);
  cluster.deployment('batch', 'reports', {
    on: [fargate],
    podLabels: { 'eks.amazonaws.com/fargate-profile': 'batch' },
    spec: {
      schedulerName: 'fargate-scheduler',
      containers: [{ name: 'reports', image: 'registry.example/reports:1' }],
    },
  });
}

export const eks: ClusterKind = {
  title: 'EKS with managed Nodes, Fargate and the usual charts',
  sources: [
    'https://docs.aws.amazon.com/eks/latest/userguide/eks-add-ons.html',
    'https://docs.aws.amazon.com/eks/latest/userguide/fargate.html',
    'https://github.com/aws/amazon-vpc-cni-k8s/blob/master/config/master/aws-k8s-cni.yaml',
  ],
  build(cluster) {
    for (const { name, zone } of machines)
      cluster.node(name, {
        labels: {
          'eks.amazonaws.com/nodegroup': 'main',
          'topology.kubernetes.io/zone': zone,
          'node.kubernetes.io/instance-type': 'm7i.xlarge',
        },
        spec: { providerID: `aws:///${zone}/i-0${name.length}abcdef` },
        info: { kubeletVersion: `${cluster.version}-eks-ecaa3a6`, osImage: 'Amazon Linux 2023.9.20251014' },
      });
    workloadOnFargate(cluster);
    leaders(cluster, 'ip-172-16-1-1.eu-central-1.compute.internal');
    cluster.lease('kube-system', 'cloud-controller-manager', 'ip-172-16-1-1_1d5f');
    coreDns(cluster, { on: names.slice(0, 2), clusterIP: '172.20.0.10' });
    kubeProxyDaemonSet(cluster, { on: names, configMap: 'kube-proxy-config', key: 'config' });
    networkAgent(cluster, 'kube-system', 'aws-node', 'amazon-k8s-cni:v1.20.4', { on: names });
    ebsDriver(cluster, names);
    certManager(cluster);
    kubePrometheusStack(cluster);
    ingressNginx(cluster, { hostname: 'abc.elb.eu-central-1.amazonaws.com' });
    clusterAutoscaler(cluster);
    externalDns(cluster);
  },
  faults: {
    dns: brokenDns(),
    scheduler: silentScheduler(),
    proxy: brokenProxy(first),
    node: lostNode(first),
    network: brokenNetworkAgent(first, 'kube-system/aws-node'),
  },
};

export const eksFargate: ClusterKind = {
  title: 'EKS with only Fargate',
  sources: ['https://docs.aws.amazon.com/eks/latest/userguide/fargate-getting-started.html'],
  build(cluster) {
    const ofDns = [1, 2].map(i => `fargate-ip-10-0-9-${i}.eu-central-1.compute.internal`);
    for (const name of ofDns) fargateNode(cluster, name);
    workloadOnFargate(cluster);
    leaders(cluster, 'ip-172-16-1-1.eu-central-1.compute.internal');
    cluster.lease('kube-system', 'cloud-controller-manager', 'ip-172-16-1-1_1d5f');
    coreDns(cluster, { on: ofDns, clusterIP: '172.20.0.10', pod: { schedulerName: 'fargate-scheduler' } });
    kubeProxyDaemonSet(cluster, { on: [], configMap: 'kube-proxy-config', key: 'config' });
    networkAgent(cluster, 'kube-system', 'aws-node', 'amazon-k8s-cni:v1.20.4', { on: [] });
  },
  // Fargate has neither kube-proxy nor a CNI agent.
  faults: { dns: brokenDns(), scheduler: silentScheduler(), node: lostNode(fargate) },
};

/** Auto Mode removes the last Node if no Pod needs it. Cluster DNS, kube-proxy and the CNI agent are part of each Node. */
export function idleAutoMode(cluster: ClusterBuilder): void {
  for (const group of ['eks.amazonaws.com', 'karpenter.sh'])
    cluster.add(
      'apiregistration.k8s.io/v1',
      'APIService',
      { name: `v1.${group}` },
      { spec: { group, version: 'v1' }, status: { conditions: [{ type: 'Available', status: 'True' }] } },
    );
  leaders(cluster, 'ip-172-16-1-1.eu-central-1.compute.internal');
}
