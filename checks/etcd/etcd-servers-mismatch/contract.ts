import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-apiserver-cp-1';
/** A fixture is one look, and the command line does not say since when it is wrong. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-local-member', 'pass-all-members', 'pass-load-balancer', 'pass-external'],
  fail: {
    'fail-port': [
      { on, message: 'noMember', text: 'uses etcd at https://127.0.0.1:2397, where no member of etcd listens' },
    ],
    'fail-no-local-member': [{ on, message: 'noMember' }],
    'fail-scheme': [{ on, message: 'noMember' }],
    'fail-external': [
      { on, message: 'noMember' },
      {
        on,
        message: 'notUsed',
        text: 'does not use the etcd member at https://10.0.1.3:2379, so it stops if the other members fail',
      },
    ],
  },
  notApplicable: ['na-other-component', 'na-no-flag', 'na-members-unknown', 'na-urls-unknown'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'the annotation says that a Pod is static',
    'Pod spec.containers.**': 'the command line says which etcd the API server uses',
    'ConfigMap data.**': 'the endpoints of an external etcd are known from there',
  },
  inconclusive: ['inconclusive-node-silent', 'inconclusive-just-now'],
  options: {
    'fail-port': atOnce,
    'fail-no-local-member': atOnce,
    'fail-scheme': atOnce,
    'fail-external': atOnce,
    'pass-load-balancer': { allowedEndpoints: ['https://etcd.example.com:443'] },
  },
});
