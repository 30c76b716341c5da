import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'NetworkPolicy shop/cart';

export default defineContract(check, {
  pass: [
    'pass-dns-pods',
    'pass-port-to-everywhere',
    'pass-other-policy',
    'pass-address-of-service',
    'pass-node-local-cache',
    'pass-one-of-two-dns-pods',
    'pass-cache-of-kubespray',
  ],
  fail: {
    'fail-only-https': [
      {
        on,
        message: 'noDns',
        text: 'allows some egress from Pod shop/cart-1, but no NetworkPolicy allows egress to cluster DNS',
      },
    ],
    'fail-only-tcp': [{ on, message: 'noDns' }],
    'fail-other-pods': [{ on, message: 'noDns' }],
    'fail-all-but-the-cluster': [
      {
        on,
        message: 'noDns',
        fix: `kubectl patch networkpolicy/cart -n shop --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}],"ports":[{"protocol":"UDP","port":53},{"protocol":"TCP","port":53}]}}]'`,
      },
    ],
    'fail-port-of-service': [{ on, message: 'noDns' }],
  },
  notApplicable: [
    'na-denies-everything',
    'na-single-address',
    'na-incoming',
    'na-no-pod',
    'na-other-dns',
    'na-dns-without-pods',
    'na-being-deleted',
    'na-alone',
  ],
  inconclusive: ['inconclusive-new'],
  healthyWithout: {
    'NetworkPolicy spec.policyTypes[]': 'a policy for neither direction denies nothing',
    'NetworkPolicy spec.(egress[].ports[].port)': 'a rule without a port allows every port',
    'NetworkPolicy spec.egress[].(to[])': 'a rule without a destination allows every destination',
    'NetworkPolicy spec.egress[].to[].ipBlock.**': 'without its exceptions, the range includes cluster DNS',
    'Pod metadata.**': 'without its label, the Pod of cluster DNS is not known',
    'Pod spec.(containers[].ports[].protocol)': 'DNS Pods listen on port 53 unless they declare another port',
  },
});
