import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { proxyWorksOn } from '../add-ons-work.ts';

const system = ['--namespace', 'kube-system'];

/** Changes the health address of kube-proxy, and replaces the Pod on worker2. */
async function setAddress({ kubectl, name }: BrokenCluster, from: string, to: string): Promise<void> {
  const configMap = await kubectl([...system, 'get', 'configmap', 'kube-proxy', '-o', 'json']);
  const line = (address: string): string =>
    `\\nhealthzBindAddress: ${JSON.stringify(address).replaceAll('"', '\\"')}\\n`;
  await kubectl([...system, 'replace', '-f', '-'], configMap.replace(line(from), line(to)));
  const onWorker2 = ['-l', 'k8s-app=kube-proxy', '--field-selector', `spec.nodeName=${name}-worker2`];
  await kubectl([...system, 'delete', 'pod', ...onWorker2]);
}
const hidden = '127.0.0.1:10256';

export default defineScenario({
  title: 'kube-proxy binds its health endpoint to loopback, so load balancers consider the Node unhealthy',
  fails: { 'kube-proxy/healthz-failing': [{ on: 'Node <worker2>', message: 'refused' }] },
  allow: ['node-proxy'],
  fault: cluster => setAddress(cluster, '', hidden),
  works: async cluster =>
    (await proxyWorksOn('worker2')(cluster)) !== false &&
    cluster.onNode('worker', `curl -fsS http://${cluster.name}-worker2:10256/healthz`),
  repair: cluster => setAddress(cluster, hidden, ''),
});
