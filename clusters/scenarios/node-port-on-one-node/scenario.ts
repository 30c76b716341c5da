import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A NodePort Service serves only the Node of its only Pod',
  fails: {
    'service/local-traffic-policy-blackhole': [{ on: 'Service node-port-on-one-node/cart', message: 'nodePort' }],
  },
  works: async ({ kubectl, name, onNode }) => {
    const port = await kubectl(['get', 'service', 'cart', '-o', 'jsonpath={.spec.ports[0].nodePort}']);
    for (const node of ['worker', 'worker2'])
      await onNode('control-plane', `timeout 2 bash -c ': > /dev/tcp/${name}-${node}/${port}'`);
  },
});
