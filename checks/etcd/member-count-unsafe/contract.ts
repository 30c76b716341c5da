import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';
/** A fixture shows one moment, and no object records when a member disappeared. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-three', 'pass-single-allowed', 'pass-kind', 'pass-one-node', 'pass-kops'],
  fail: {
    'fail-one': [
      { on, message: 'tooFew', text: 'has an etcd with 1 member, of which none can fail without loss of quorum' },
    ],
    'fail-two': [{ on, message: 'tooFew' }],
    'fail-four': [
      {
        on,
        message: 'even',
        text: 'has an etcd with 4 members: an even number tolerates no more failures than one member less',
      },
    ],
    'fail-external': [{ on, message: 'tooFew' }],
  },
  notApplicable: ['na-members-unknown', 'na-external-behind-load-balancer'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'ConfigMap data.**': 'the endpoints of an external etcd are known only from kubeadm-config',
  },
  inconclusive: ['inconclusive-just-now'],
  options: {
    'fail-one': atOnce,
    'fail-two': atOnce,
    'fail-four': atOnce,
    'fail-external': atOnce,
    'pass-single-allowed': { allowSingle: true },
  },
});
