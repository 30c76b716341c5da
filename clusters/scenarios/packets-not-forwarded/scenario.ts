import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'IP forwarding is turned off on a worker',
  fails: { 'network/host-sysctl-wrong': [{ on: 'Node <worker>', message: 'forwarding' }] },
  allow: ['node-access'],
  fault: ({ onNode }) => onNode('worker', 'sysctl -w net.ipv4.ip_forward=0'),
  repair: ({ onNode }) => onNode('worker', 'sysctl -w net.ipv4.ip_forward=1'),
  works: ({ onNode }) => onNode('worker', 'grep -x 1 /proc/sys/net/ipv4/ip_forward'),
});
