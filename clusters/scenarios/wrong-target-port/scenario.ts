import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Service targets a port number that its Pods do not declare',
  fails: {
    'service/target-port-mismatch': [{ on: 'Service wrong-target-port/cart', message: 'undeclared' }],
  },
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'wget -q -O- http://cart/ 2>&1 | grep HTTP/']),
});
