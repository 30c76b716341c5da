import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A worker has too few ephemeral ports',
  fails: { 'node/ephemeral-port-range-narrow': [{ on: 'Node <worker>', message: 'narrow' }] },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', 'sysctl -w net.ipv4.ip_local_port_range="40000 44000"'),
  works: ({ onNode }) => onNode('worker', 'sysctl -n net.ipv4.ip_local_port_range | grep ^32768'),
  repair: ({ onNode }) => onNode('worker', 'sysctl -w net.ipv4.ip_local_port_range="32768 60999"'),
});
