import { defineScenario } from 'kubefault/testing';

const file = '/etc/containerd/config.toml';

export default defineScenario({
  title: 'The container runtime and the kubelet of a worker have different cgroup drivers',
  fails: { 'node/cgroup-driver-mismatch': [{ on: 'Node <worker>', message: 'different' }] },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', `sed -i.saved 's/SystemdCgroup = true/SystemdCgroup = false/' ${file}`),
  works: ({ onNode }) => onNode('worker', `systemctl is-active containerd && grep 'SystemdCgroup = true' ${file}`),
  repair: ({ onNode }) => onNode('worker', `mv ${file}.saved ${file}`),
});
