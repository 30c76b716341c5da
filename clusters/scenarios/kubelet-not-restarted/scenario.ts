import { defineScenario } from 'kubefault/testing';

const file = '/var/lib/kubelet/config.yaml';

export default defineScenario({
  title: 'The configuration of a kubelet has changed, and the kubelet was not restarted',
  fails: { 'node/kubelet-config-not-applied': [{ on: 'Node <worker>', message: 'configChanged' }] },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', `cp -p ${file} /root/config.yaml && echo 'maxPods: 50' >> ${file}`),
  works: async ({ kubectl, name }) =>
    (await kubectl(['get', 'node', `${name}-worker`, '-o', 'jsonpath={.status.capacity.pods}'])) === '50',
  repair: ({ onNode }) => onNode('worker', `mv /root/config.yaml ${file} && systemctl restart kubelet`),
});
