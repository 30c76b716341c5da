import { defineScenario } from 'kubefault/testing';

const rule = 'FORWARD -p tcp --dport 6443 -j DROP';

export default defineScenario({
  title: 'A firewall on a worker blocks traffic from its Pods to the API server',
  fails: { 'network/api-service-unreachable-from-pod': [{ on: 'Node <worker>', message: 'nothingAnswers' }] },
  allow: ['probe'],
  fault: ({ onNode }) => onNode('worker', `iptables -I ${rule}`),
  repair: ({ onNode }) => onNode('worker', `iptables -D ${rule}`),
});
