import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';
/** A fixture is one look, and a Pod does not say since when another is missing. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-three', 'pass-single-allowed', 'pass-kind', 'pass-one-node', 'pass-kops'],
  fail: {
    'fail-one': [{ on, message: 'tooFew', text: 'has an etcd of 1 member, which works on after the loss of none' }],
    'fail-two': [{ on, message: 'tooFew' }],
    'fail-four': [
      {
        on,
        message: 'even',
        text: 'has an etcd of 4 members, which survives no more failures than with one member less',
      },
    ],
    'fail-external': [{ on, message: 'tooFew' }],
  },
  notApplicable: ['na-members-unknown'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'the annotation says that a Pod is static',
    'ConfigMap data.**': 'the endpoints of an external etcd are known from there',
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
