import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Deployment has all its Pods on one of two workers',
  fails: { 'maintenance/drain-causes-outage': [{ on: 'Service replicas-on-one-node/cart', message: 'oneNode' }] },
  works: async ({ kubectl }) =>
    new Set((await kubectl(['get', 'pods', '-o', 'jsonpath={.items[*].spec.nodeName}'])).split(' ')).size > 1,
});
