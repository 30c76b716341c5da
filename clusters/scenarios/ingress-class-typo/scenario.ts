import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'An Ingress names a class that is misspelt',
  fails: { 'network/ingress-unclaimed': [{ on: 'Ingress ingress-class-typo/shop', message: 'classMissing' }] },
  works: async ({ kubectl }) =>
    kubectl([
      'get',
      'ingressclass',
      await kubectl(['get', 'ingress', 'shop', '-o', 'jsonpath={.spec.ingressClassName}']),
    ]),
});
