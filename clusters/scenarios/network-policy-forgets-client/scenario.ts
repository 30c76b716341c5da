import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A NetworkPolicy admits one client of a Service and forgets the other',
  fails: {
    'network/network-policy-blocks-client': [
      { on: 'Deployment network-policy-forgets-client/cart', message: 'notAdmitted' },
    ],
  },
  works: ({ kubectl }) => kubectl(['exec', 'deployment/cart', '--', 'wget', '-q', '-O-', 'http://stock/']),
});
