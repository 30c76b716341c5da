import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const configMap = ['--namespace', 'kube-system', 'get', 'configmap', 'kube-proxy', '-o', 'json'];

/** Changes the ConfigMap only. The running Pods of kube-proxy keep their configuration. */
const setRange =
  (from: string, to: string) =>
  async ({ kubectl }: BrokenCluster): Promise<void> => {
    const changed = (await kubectl(configMap)).replace(`\\nclusterCIDR: ${from}\\n`, `\\nclusterCIDR: ${to}\\n`);
    await kubectl(['--namespace', 'kube-system', 'replace', '-f', '-'], changed);
  };

export default defineScenario({
  title: 'The clusterCIDR of kube-proxy is not the range of the Pods',
  fails: { 'kube-proxy/cluster-cidr-mismatch': [{ on: 'ConfigMap kube-system/kube-proxy', message: 'outside' }] },
  fault: setRange('10.244.0.0/16', '10.224.0.0/16'),
  works: proxyWorksOn('worker2'),
  repair: setRange('10.224.0.0/16', '10.244.0.0/16'),
});
