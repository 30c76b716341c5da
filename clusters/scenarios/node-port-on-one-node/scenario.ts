import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A NodePort Service serves only the Node of its only Pod',
  fails: {
    'service/local-traffic-policy-blackhole': [{ on: 'Service node-port-on-one-node/cart', message: 'nodePort' }],
  },
});
