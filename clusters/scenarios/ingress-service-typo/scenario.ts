import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'An Ingress targets a Service whose name is misspelt',
  fails: {
    'network/ingress-reference-broken': [{ on: 'Ingress ingress-service-typo/shop', message: 'noService' }],
  },
  works: async ({ kubectl }) => {
    const backend = await kubectl(['get', 'ingress', 'shop', '-o', 'jsonpath={..backend.service.name}']);
    await kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', `wget -q -O- http://${backend}/ 2>&1 | grep HTTP/`]);
  },
});
