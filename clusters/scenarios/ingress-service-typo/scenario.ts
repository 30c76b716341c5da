import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'An Ingress targets a Service whose name is misspelt',
  fails: {
    'network/ingress-reference-broken': [{ on: 'Ingress ingress-service-typo/shop', message: 'noService' }],
    // The cluster has no ingress controller.
    'network/ingress-unclaimed': [{ on: 'Ingress ingress-service-typo/shop', message: 'noClass', apart: true }],
  },
});
