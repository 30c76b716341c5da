import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Pod with hostNetwork needs a Service, and its dnsPolicy does not use cluster DNS',
  fails: {
    'dns/host-network-dns-policy': [{ on: 'Deployment host-network-without-cluster-dns/agent', message: 'asksNode' }],
  },
  works: ({ kubectl, namespace }) =>
    kubectl(['exec', 'deployment/agent', '--', 'nslookup', '-type=a', `collector.${namespace}.svc.cluster.local`]),
});
