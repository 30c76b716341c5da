import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ConfigMap kube-system/kube-proxy';

export default defineContract(check, {
  pass: ['pass-inside', 'pass-dual-stack', 'pass-other-family', 'pass-host-network'],
  fail: {
    'fail-range-of-controller-manager': [
      {
        on: 'ConfigMap kube-system/kube-proxy',
        message: 'outside',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|clusterCIDR: 10\\.100\\.0\\.0/16|clusterCIDR: 10.0.0.0/8|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
      },
    ],
    'fail-outside': [
      {
        on,
        message: 'outside',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|clusterCIDR: 10\\.100\\.0\\.0/16|clusterCIDR: '<POD_CIDR>'|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
        text: 'sets clusterCIDR to 10.100.0.0/16, but 1 Pod is outside of this range, such as shop/cart at 10.244.1.7',
      },
    ],
    'fail-second-family': [{ on, message: 'outside' }],
  },
  notApplicable: [
    'na-no-cidr',
    'na-other-mode',
    'na-replaced',
    'na-other-config-map',
    'na-no-pod-desired',
    'na-other-key',
  ],
  inconclusive: ['inconclusive-not-yaml'],
  healthyWithout: {
    'ConfigMap (data.config.conf)': 'kube-proxy/config-invalid reports a missing configuration',
    'Pod (status.podIPs[].ip)': 'a Pod without an IP address sends no traffic',
  },
});
