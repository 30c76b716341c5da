import { defineScenario } from 'kubefault/testing';

const file = '/var/lib/kubelet/kubeadm-flags.env';

export default defineScenario({
  title: 'A worker gives its kubelet a flag that new kubelets do not have',
  fails: { 'node/kubelet-config-invalid': [{ on: 'Node <worker>', message: 'removedFlag' }] },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', `sed -i.saved 's/^KUBELET_KUBEADM_ARGS="/&--network-plugin=cni /' ${file}`),
  works: ({ onNode }) => onNode('worker', 'curl -sf http://127.0.0.1:10248/healthz'),
  repair: ({ onNode }) => onNode('worker', `mv ${file}.saved ${file}`),
});
