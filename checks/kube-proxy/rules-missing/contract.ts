import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: [
    'pass-all-rules',
    'pass-no-service',
    'pass-rules-without-chain-count',
    'pass-no-local-endpoint',
    'pass-other-proxy',
    'pass-dual-stack',
  ],
  fail: {
    'fail-ipv6-missing': [
      {
        on,
        message: 'missing',
        fix: null,
        look: 'kubectl logs pod/kube-proxy-x -n kube-system -c kube-proxy --tail=50',
      },
    ],
    'fail-chain-deleted': [{ on, message: 'missing' }],
    'fail-one-missing': [
      { on, message: 'missing', text: 'has no iptables rules for 1 of 1 Services with ready endpoints: shop/web' },
    ],
    'fail-none': [{ on, message: 'missing' }],
  },
  notApplicable: [
    'na-no-kube-proxy',
    'na-no-machine',
    'na-ipvs',
    'na-nftables',
    'na-mode-masked',
    'na-no-iptables-save',
  ],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  // A fixture shows one moment. So a problem in a fixture fails at once, or never.
  options: {
    'fail-chain-deleted': { grace: '0s' },
    'fail-ipv6-missing': { grace: '0s' },
    'fail-one-missing': { grace: '0s' },
    'fail-none': { grace: '0s' },
  },
  healthyWithout: {
    'Service spec.(clusterIPs[])': 'a Service can have one IP family',
    'Document json.(serviceChainsIPv6)': 'a machine can lack ip6tables-save',
    'Document json.(serviceChains)': 'a machine can lack iptables-save',
    'ConfigMap (data.config.conf)': 'kube-proxy/config-invalid reports a missing file',
    'Pod spec.**': 'a Pod without a Node does not run, and without its volume the mode is unknown',
    'Pod metadata.(labels.k8s-app)': 'a cluster without kube-proxy has other rules',
    'Service spec.(clusterIP)': 'a Service without a ClusterIP has no rule',
    'Service spec.(ports[])': 'a Service without a port has no rule',
    'EndpointSlice metadata.**': 'the EndpointSlice belongs to another Service',
    'EndpointSlice (ports[].port)': 'a Service without a port has no rule',
    'EndpointSlice (endpoints[])': 'a Service without an endpoint has no rule',
  },
});
