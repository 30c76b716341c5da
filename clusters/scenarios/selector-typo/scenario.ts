import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The selector of a Service has a typo',
  fails: {
    'service/selector-matches-no-pods': [{ on: 'Service selector-typo/cart', message: 'noMatch' }],
    'service/no-ready-endpoints': [{ on: 'Service selector-typo/cart', message: 'noEndpoint' }],
  },
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'wget -q -O- http://cart/ 2>&1 | grep HTTP/']),
});
