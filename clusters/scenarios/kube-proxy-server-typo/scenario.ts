import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const system = ['--namespace', 'kube-system'];

/** Selects the Pod of kube-proxy on worker2. */
const onWorker2 = ({ name }: BrokenCluster): readonly string[] => [
  '-l',
  'k8s-app=kube-proxy',
  '--field-selector',
  `spec.nodeName=${name}-worker2`,
];

/** Changes the port of the API server in the ConfigMap, and replaces the Pod on worker2. */
const setPort = async (cluster: BrokenCluster, from: number, to: number): Promise<void> => {
  const { kubectl } = cluster;
  const configMap = await kubectl([...system, 'get', 'configmap', 'kube-proxy', '-o', 'json']);
  const changed = configMap.replace(`-control-plane:${from}\\n`, `-control-plane:${to}\\n`);
  await kubectl([...system, 'replace', '-f', '-'], changed);
  await kubectl([...system, 'delete', 'pod', ...onWorker2(cluster)]);
};

export default defineScenario({
  title: 'kube-proxy is given a wrong port of the API server, and a worker has got a new Pod of it',
  fails: { 'kube-proxy/api-unreachable': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'unreachable' }] },
  fault: async cluster => {
    const { kubectl, eventually } = cluster;
    await setPort(cluster, 6443, 6444);
    // If the kubelet gave the new Pod the old ConfigMap, the Pod has to be replaced again.
    await eventually('a Pod with the wrong port', async () => {
      const pod = await kubectl([...system, 'get', 'pods', ...onWorker2(cluster), '-o', 'name']);
      const log = await kubectl([...system, 'logs', pod.trim()]);
      if (log.includes(':6444')) return true;
      if (log.includes('Caches are synced')) await kubectl([...system, 'delete', 'pod', ...onWorker2(cluster)]);
      return false;
    });
  },
  works: proxyWorksOn('worker2'),
  repair: cluster => setPort(cluster, 6444, 6443),
});
