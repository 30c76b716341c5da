import { defineScenario } from 'kubefault/testing';

/** Packets of other Nodes arrive at eth0. */
const rule = 'FORWARD ! -i eth0 -p udp --dport 53 -j DROP';

export default defineScenario({
  title: 'A firewall on a worker blocks traffic from its Pods to cluster DNS',
  fails: { 'dns/cluster-lookup-fails': [{ on: 'Node <worker>', message: 'noAnswer' }] },
  allow: ['probe'],
  fault: ({ onNode }) => onNode('worker', `iptables -I ${rule}`),
  repair: ({ onNode }) => onNode('worker', `iptables -D ${rule}`),
});
