import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The container runtime of a worker is stopped',
  fails: {
    'node/container-runtime-down': [{ on: 'Node <worker>', message: 'down' }],
    'node/not-ready': [{ on: 'Node <worker>', message: ['notReady', 'youngNotReady'] }],
  },
  fault: ({ onNode }) => onNode('worker', 'systemctl stop containerd'),
  repair: ({ onNode }) => onNode('worker', 'systemctl start containerd'),
});
