import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A NetworkPolicy lists what Pods may reach, and forgets cluster DNS',
  fails: {
    'network/network-policy-blocks-dns': [{ on: 'NetworkPolicy network-policy-without-dns/cart', message: 'noDns' }],
  },
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'nslookup', '-type=a', 'kubernetes.default.svc.cluster.local']),
});
