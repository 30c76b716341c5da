import { defineScenario } from 'kubefault/testing';

const rule = 'POSTROUTING -m conntrack --ctstate DNAT -j ACCEPT';

export default defineScenario({
  title: 'A worker does not masquerade hairpin traffic, so Pods cannot reach themselves through their Service',
  fails: { 'service/hairpin-failure': [{ on: 'Node <worker>', message: 'unreachable' }] },
  allow: ['probe'],
  fault: ({ onNode }) => onNode('worker', `iptables -t nat -I ${rule}`),
  repair: ({ onNode }) => onNode('worker', `iptables -t nat -D ${rule}`),
});
