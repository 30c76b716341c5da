import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The selector of a Service also matches a program that serves no requests',
  fails: {
    'service/target-port-mismatch': [{ on: 'Service worker-behind-service/shop', message: 'otherProgram' }],
  },
  works: async ({ kubectl }) => {
    const names = 'jsonpath={.items[*].endpoints[*].targetRef.name}';
    const pods = await kubectl(['get', 'endpointslices', '-l', 'kubernetes.io/service-name=shop', '-o', names]);
    return /^server-\S+$/.test(pods);
  },
});
