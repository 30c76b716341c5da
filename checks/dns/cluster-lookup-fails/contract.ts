import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-answered', 'pass-one-lost'],
  fail: {
    'fail-service-with-proxy': [
      { on: 'Node worker-1', message: 'serviceFails', fix: 'kubectl delete pod/kube-proxy-x -n kube-system' },
    ],
    'fail-service': [
      {
        on,
        message: 'serviceFails',
        text: 'has Pods that cannot resolve kubernetes.default.svc.cluster.local (no answer), although the DNS Pods answer at their Pod IPs',
      },
    ],
    'fail-dns-pods': [
      {
        on,
        message: 'noAnswer',
        fix: null,
        look: 'kubectl get pods -n kube-system -l k8s-app=kube-dns -o wide',
        text: 'has Pods that cannot resolve kubernetes.default.svc.cluster.local (no answer), and 1 of 1 DNS Pods do not answer at their Pod IPs either',
      },
    ],
    'fail-no-dns-pod': [
      {
        on,
        message: 'noDnsPod',
        text: 'has Pods that cannot resolve kubernetes.default.svc.cluster.local (SERVFAIL), and no DNS Pod is Ready',
      },
    ],
    'fail-short-name': [
      {
        on,
        message: 'shortName',
        text: 'has Pods that can resolve kubernetes.default.svc.cluster.local, but not the short name kubernetes.default (NXDOMAIN)',
      },
    ],
  },
  notApplicable: ['na-outside-of-sample'],
  inconclusive: ['inconclusive-no-pod', 'inconclusive-not-recorded'],
});
