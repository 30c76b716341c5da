import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';

const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
const flag = '--node-monitor-grace-period=1h';

export default defineScenario({
  title: 'A kubelet stops, and the controller manager waits for an hour before it marks the Node',
  fails: { 'node/lease-stale': [{ on: 'Node <worker2>', message: 'stale' }] },
  healthy: async ({ kubectl, onNode, eventually }) => {
    await onNode('control-plane', `sed -i 's/^\\( *\\)- kube-controller-manager$/&\\n\\1- ${flag}/' ${manifest}`);
    const pods = ['--namespace', 'kube-system', 'get', 'pods', '-l', 'component=kube-controller-manager', '-o', 'yaml'];
    await eventually('the new controller manager', async () => (await kubectl(pods)).includes(flag));
  },
  fault: ({ onNode }) => onNode('worker2', 'systemctl stop kubelet'),
  works: ({ kubectl, name }) => kubectl(['get', '--raw', `/api/v1/nodes/${name}-worker2/proxy/pods`]),
  repair: async ({ onNode }) => {
    await onNode('worker2', 'systemctl start kubelet');
    await onNode('control-plane', `${asNew(manifest)} -e '/${flag}/d'`);
  },
});
