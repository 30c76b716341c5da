import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The name of the target port of a Service has a typo',
  fails: {
    'service/named-target-port-unresolved': [{ on: 'Service port-name-typo/cart', message: 'unresolved' }],
    'service/target-port-mismatch': [{ on: 'Service port-name-typo/cart', message: 'unresolved' }],
  },
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'wget -q -O- http://cart/ 2>&1 | grep HTTP/']),
});
