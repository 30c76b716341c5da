import { defineScenario } from 'kubefault/testing';

const file = '/etc/kubernetes/kubelet.conf';

export default defineScenario({
  title: 'The kubeconfig of a kubelet has a wrong port, which counts from the next restart',
  fails: { 'node/kubelet-kubeconfig-wrong-server': [{ on: 'Node <worker>', message: 'unknown' }] },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', `sed -i.saved 's/:6443/:6553/' ${file}`),
  // The kubelet asks the API server whether the caller may see its Pods.
  works: ({ kubectl, name }) => kubectl(['get', '--raw', `/api/v1/nodes/${name}-worker/proxy/pods`]),
  repair: ({ onNode }) => onNode('worker', `mv ${file}.saved ${file}`),
});
