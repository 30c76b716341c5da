import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-long', 'pass-rotating'],
  fail: {
    'fail-expired': [
      {
        on,
        message: 'expired',
        fix: null,
        look: 'kubectl get csr --field-selector spec.signerName=kubernetes.io/kube-apiserver-client-kubelet',
        text: 'has a kubelet whose client certificate has expired, so the Node will soon be NotReady',
      },
      { on: 'Node worker-2', message: 'expired' },
    ],
    'fail-soon': [{ on, message: 'expiring', text: 'has a kubelet whose client certificate expires in 6d23h' }],
    'fail-not-rotated': [{ on, message: 'expiring' }],
  },
  notApplicable: ['na-not-ready', 'na-no-rotation', 'na-token', 'na-virtual'],
  inconclusive: ['inconclusive-no-metric'],
});
