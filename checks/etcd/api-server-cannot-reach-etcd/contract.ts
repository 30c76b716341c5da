import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';
/** A fixture shows one moment, and the response does not report since when a check fails. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-ready', 'pass-status-alone', 'pass-other-check-fails'],
  fail: {
    'fail-etcd': [
      {
        on,
        message: 'unusable',
        text: 'its API server cannot use etcd: /readyz reports that etcd, etcd-readiness failed',
        evidence: ['Pod kube-system/etcd-cp-1 is Running, Ready False'],
        fix: null,
        look: 'kubectl logs -n kube-system -l component=etcd --tail=30 --prefix --ignore-errors',
      },
    ],
    'fail-only-readiness': [
      { on, message: 'unusable', text: 'its API server cannot use etcd: /readyz reports that etcd-readiness failed' },
    ],
  },
  inconclusive: ['inconclusive-just-now', 'inconclusive-lines-withheld', 'inconclusive-not-recorded'],
  options: { 'fail-etcd': atOnce, 'fail-only-readiness': atOnce },
});
