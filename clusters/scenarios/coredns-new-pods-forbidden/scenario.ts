import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const coredns = 'Deployment kube-system/coredns';
const binding = ['clusterrolebinding', 'system:coredns'];

export default defineScenario({
  title: 'CoreDNS has lost its permissions, and its new Pods wait for the API',
  fails: {
    'access/system-rbac-missing': [{ on: 'ClusterRole system:coredns', message: 'reduced' }],
    'dns/coredns-not-synced': [{ on: coredns, message: 'waits' }],
    'workload/readiness-failing': [{ on: coredns, message: 'notReady' }],
    'rollout/progress-deadline-exceeded': [{ on: coredns, message: ['unfinished', 'exceeded'] }],
  },
  fault: async ({ kubectl }) => {
    await kubectl(['delete', ...binding]);
    await kubectl(['-n', 'kube-system', 'rollout', 'restart', 'deployment/coredns']);
  },
  works: resolvesServices,
  repair: ({ kubectl }) =>
    kubectl(['create', ...binding, '--clusterrole=system:coredns', '--serviceaccount=kube-system:coredns']),
});
