import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-lasts', 'pass-short-life', 'pass-accepted'],
  fail: {
    'fail-kubeadm': [
      {
        on: 'Cluster cluster',
        message: 'endsSoon',
        fix: 'cp -aT --backup=numbered /etc/kubernetes /root/etc-kubernetes && kubeadm certs renew apiserver',
      },
    ],
    'fail-ends-soon': [
      {
        on,
        message: 'endsSoon',
        text: 'the API server certificate for kube-apiserver expires at 2026-01-31T11:00:00.000Z',
        evidence: ['issued by kubernetes for kubernetes, kubernetes.default.svc, 10.96.0.1'],
      },
    ],
    'fail-not-renewed': [{ on, message: 'endsSoon' }],
  },
  inconclusive: ['inconclusive-not-recorded', 'inconclusive-malformed'],
  options: { 'pass-accepted': { minRemaining: '24h' } },
});
