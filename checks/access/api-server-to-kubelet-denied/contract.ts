import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ok', 'pass-no-answer'],
  fail: {
    'fail-forbidden': [
      {
        on,
        message: 'refuses',
        fix: 'kubectl create clusterrolebinding kubelet-api-admin:kubernetes --clusterrole=system:kubelet-api-admin --user=kubernetes',
        text: 'has a kubelet that rejects the API server, so kubectl logs and exec fail: Forbidden (user=kubernetes, verb=get, resource=nodes, subresource=proxy)',
      },
    ],
    'fail-unauthorized': [{ on, message: 'refuses', fix: null, look: 'journalctl -u kubelet -n 100 --no-pager' }],
    'fail-certificate': [
      {
        on,
        message: 'untrusted',
        fix: null,
        look: 'kubectl get csr --field-selector spec.signerName=kubernetes.io/kubelet-serving',
        text: 'has no kubelet serving certificate that the API server trusts, so kubectl logs and exec fail: error trying to reach service: x509: certificate signed by unknown authority',
      },
    ],
  },
  notApplicable: ['na-virtual'],
  inconclusive: ['inconclusive-not-recorded', 'inconclusive-first-look'],
  options: { 'fail-forbidden': atOnce, 'fail-unauthorized': atOnce, 'fail-certificate': atOnce },
});
