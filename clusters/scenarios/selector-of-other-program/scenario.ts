import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The selector of a Service matches the Pods of another program',
  fails: {
    'service/selector-matches-no-pods': [{ on: 'Service selector-of-other-program/stock', message: 'otherProgram' }],
  },
  works: async ({ kubectl }) => {
    const names = 'jsonpath={.items[*].endpoints[*].targetRef.name}';
    const pods = await kubectl(['get', 'endpointslices', '-l', 'kubernetes.io/service-name=stock', '-o', names]);
    return /^stock-\S+$/.test(pods);
  },
});
