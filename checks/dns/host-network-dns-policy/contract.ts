import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/agent-1';

export default defineContract(check, {
  pass: ['pass-no-name', 'pass-outside-host', 'pass-issuer', 'pass-own-service', 'pass-words-like-names'],
  fail: {
    'fail-daemon-set': [
      {
        on: 'DaemonSet shop/agent',
        message: 'asksNode',
        fix: 'kubectl patch daemonset/agent -n shop -p \'{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirstWithHostNet"}}}}\'',
      },
    ],
    'fail-full-name': [
      {
        on,
        message: 'asksNode',
        text: 'container agent is configured to reach Service shop/collector, but uses the nameservers of its Node, which rarely resolve Services',
      },
    ],
    'fail-url': [{ on, message: 'asksNode' }],
    'fail-other-namespace': [{ on, message: 'asksNode' }],
    'fail-variable': [{ on, message: 'asksNode' }],
    'fail-policy-none': [
      {
        on,
        message: 'asksOthers',
        fix: null,
        text: 'container agent is configured to reach Service shop/collector, but uses 8.8.8.8 instead of cluster DNS',
      },
    ],
    'fail-policy-default': [{ on, message: 'asksNode' }],
    'fail-short-names': Array.from({ length: 4 }, () => ({ on, message: 'asksNode' as const })),
    'fail-init-container': [{ on, message: 'asksNode' }],
  },
  notApplicable: [
    'na-own-network',
    'na-cluster-first-with-host-net',
    'na-own-dns-servers',
    'na-policy-none-with-cluster-dns',
    'na-static-pod',
    'na-finished',
    'na-service-without-cluster-ips',
  ],
  inconclusive: ['inconclusive-no-container'],
  healthyWithout: {
    'Pod spec.dnsPolicy': 'the default dnsPolicy uses cluster DNS',
    'Pod spec.hostNetwork': 'a Pod without hostNetwork uses cluster DNS',
    'Pod **.(args[])': 'a container that refers to no Service needs no cluster DNS',
    'Pod **.(command[])': 'a container that refers to no Service needs no cluster DNS',
    'Pod **.(env[])': 'a container that refers to no Service needs no cluster DNS',
    'Pod spec.(initContainers[])': 'a container that refers to no Service needs no cluster DNS',
  },
});
