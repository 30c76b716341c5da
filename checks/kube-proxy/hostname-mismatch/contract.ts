import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-proxy-x7k2p';

export default defineContract(check, {
  pass: ['pass-kubeadm', 'pass-literal', 'pass-upper-case', 'pass-shell'],
  fail: {
    'fail-literal-in-template': [
      {
        on: 'DaemonSet kube-system/kube-proxy',
        message: 'otherName',
        fix: 'kubectl patch daemonset/kube-proxy -n kube-system -p \'{"spec":{"template":{"spec":{"containers":[{"name":"kube-proxy","command":["kube-proxy","--hostname-override=$(NODE_NAME)"],"env":[{"name":"NODE_NAME","value":null,"valueFrom":{"fieldRef":{"fieldPath":"spec.nodeName"},"configMapKeyRef":null,"secretKeyRef":null}}]}]}}}}\' && kubectl delete pod -n kube-system -l k8s-app=kube-proxy',
      },
    ],
    'fail-one-value-on-two-nodes': [
      { on: 'DaemonSet kube-system/kube-proxy', message: 'sameName' },
      { on: 'DaemonSet kube-system/kube-proxy', message: 'sameName' },
    ],
    'fail-literal': [
      { on, message: 'otherName', text: 'sets --hostname-override to worker-9, but runs on Node worker-1' },
    ],
    'fail-pod-name': [
      {
        on,
        message: 'otherField',
        text: 'sets --hostname-override from the field metadata.name, which is not the name of its Node',
      },
    ],
  },
  notApplicable: [
    'na-no-name',
    'na-other-pod',
    'na-variable-not-defined',
    'na-value-from-other-variable',
    'na-variable-masked',
    'na-variable-from-config-map',
  ],
  inconclusive: [
    'inconclusive-no-command-line',

    'inconclusive-not-scheduled',
  ],
  healthyWithout: {
    'Pod metadata.ownerReferences[].name': 'a Pod of its own can have the name of its Node as a fixed value',
    'Pod metadata.ownerReferences[].kind': 'a Pod of its own can have the name of its Node as a fixed value',
    'Pod metadata.(ownerReferences[].controller)': 'a Pod of its own can have the name of its Node as a fixed value',
    'Pod spec.(containers[].name)': 'the container name identifies a kube-proxy Pod',
    'Pod spec.containers[].command[]': 'without the flag, kube-proxy uses the hostname of its machine',
    'Pod spec.containers[].(env[].name)':
      'config/unresolved-variable-reference reports an undefined environment variable',
  },
});
