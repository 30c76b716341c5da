import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';

const manifests = '/etc/kubernetes/manifests';
const flag = '--endpoint-reconciler-type=none';

const state = 'jsonpath={.status.conditions[?(@.type=="Ready")].status}{"\\n"}{.spec.containers[0].command}';

/** Waits until a new API server answers whose manifest has the flag, or does not have it. */
const restarted = async ({ name, kubectl, eventually }: BrokenCluster, hasFlag: boolean): Promise<void> => {
  const pod = ['-n', 'kube-system', 'get', 'pod', `kube-apiserver-${name}-control-plane`, '-o', state];
  await eventually('a new and ready API server', async () => {
    const [ready, command = ''] = (await kubectl(pod)).split('\n');
    return ready === 'True' && command.includes(flag) === hasFlag;
  });
};

export default defineScenario({
  title: 'The API server does not reconcile its endpoints, and a stale endpoint targets a worker',
  fails: {
    'control-plane/kubernetes-service-endpoints-stale': [{ on: 'Service default/kubernetes', message: 'stale' }],
  },
  // The API server restarts twice, and the components that wait for the API server restart too.
  within: 420,
  fault: async cluster => {
    const { name, kubectl, onNode } = cluster;
    await onNode(
      'control-plane',
      `sed -i 's/^\\( *\\)- kube-apiserver$/&\\n\\1- ${flag}/' ${manifests}/kube-apiserver.yaml`,
    );
    await restarted(cluster, true);
    const address = 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}';
    const addresses = await Promise.all(
      ['control-plane', 'worker'].map(node => kubectl(['get', 'node', `${name}-${node}`, '-o', address])),
    );
    // The API server has removed its own address and port while it stopped.
    const endpoints = addresses.map(text => ({ addresses: [text.trim()], conditions: { ready: true } }));
    const ports = [{ name: 'https', port: 6443, protocol: 'TCP' }];
    const patch = JSON.stringify({ endpoints, ports });
    await kubectl(['-n', 'default', 'patch', 'endpointslice', 'kubernetes', '--type=merge', '-p', patch]);
  },
  repair: async cluster => {
    await cluster.onNode('control-plane', `sed -i '/${flag}/d' ${manifests}/kube-apiserver.yaml`);
    await restarted(cluster, false);
    for (const component of ['kube-controller-manager', 'kube-scheduler'])
      await cluster.onNode('control-plane', asNew(`${manifests}/${component}.yaml`));
  },
});
