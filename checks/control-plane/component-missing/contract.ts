import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';
/** A fixture is one look, and no object says when a Pod vanished. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-all-run', 'pass-external-etcd', 'pass-etcd-on-other-nodes'],
  fail: {
    'fail-scheduler-missing': [
      {
        on,
        message: 'missingEverywhere',
        text: 'does not run kube-scheduler, and no other Node has a Ready one',
      },
    ],
    'fail-one-of-two': [{ on, message: 'missing', text: 'does not run kube-controller-manager' }],
    'fail-etcd-missing': [{ on, message: 'missing', text: 'does not run etcd' }],
    'fail-nothing-runs': [{ on, message: 'none' }],
  },
  notApplicable: ['na-no-static-pods', 'na-worker', 'na-not-ready'],
  inconclusive: ['inconclusive-just-vanished', 'inconclusive-node-silent'],
  options: {
    'fail-scheduler-missing': atOnce,
    'fail-one-of-two': atOnce,
    'fail-etcd-missing': atOnce,
    'fail-nothing-runs': atOnce,
  },
  healthyWithout: {
    'Node metadata.labels': 'the label says that a Node belongs to the control plane',
    'Pod metadata.annotations.**': 'the annotation says that a Pod is static',
    'Pod spec.containers[].command[]': 'an API server without the flag gets its etcd from a file',
  },
});
