import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The Pods of a canary do not declare the named targetPort of their Service',
  fails: {
    'service/named-target-port-unresolved': [{ on: 'Service canary-without-port-name/cart', message: 'partly' }],
  },
  works: async ({ kubectl }) => {
    const pods = 'jsonpath={.items[?(@.ports[0].port==8080)].endpoints[*].targetRef.name}';
    return (await kubectl(['get', 'endpointslices', '-o', pods])).includes('canary-');
  },
});
