import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ok', 'pass-refuses'],
  fail: {
    'fail-no-answer': [
      {
        on,
        message: 'noAnswer',
        text: 'has a kubelet that does not respond to the API server: error trying to reach service: dial tcp 172.18.0.3:10250: connect: connection refused',
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-check-failed': [
      {
        on,
        message: 'unhealthy',
        text: 'has a kubelet whose /healthz fails: [+]ping ok [-]syncloop failed: reason withheld healthz check failed',
      },
    ],
    'fail-cannot-ask': [
      {
        on,
        message: 'cannotAsk',
        text: 'has a kubelet that cannot authorize requests through the API server: Authorization error (user=kube-apiserver-kubelet-client, verb=get, resource=nodes, subresource=proxy)',
      },
    ],
  },
  notApplicable: ['na-virtual'],
  inconclusive: ['inconclusive-not-recorded', 'inconclusive-within-grace'],
  options: { 'fail-no-answer': atOnce, 'fail-check-failed': atOnce, 'fail-cannot-ask': atOnce },
});
