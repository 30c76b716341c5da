import { type BrokenCluster, defineScenario } from 'kubefault/testing';

/** Adds or removes a rule of the control plane Node that drops the packets to the node port. */
const rule = async ({ kubectl, onNode }: BrokenCluster, action: '-I' | '-D'): Promise<string> => {
  const port = await kubectl(['get', 'service', 'web', '-o', 'jsonpath={.spec.ports[0].nodePort}']);
  return await onNode('control-plane', `iptables -t raw ${action} PREROUTING -p tcp --dport ${port} -j DROP`);
};

export default defineScenario({
  title: 'A firewall on one Node blocks a NodePort',
  fails: { 'service/node-port-unreachable': [{ on: 'Service node-port-blocked/web', message: 'unreachable' }] },
  allow: ['probe'],
  fault: cluster => rule(cluster, '-I'),
  repair: cluster => rule(cluster, '-D'),
});
