import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-own'],
  fail: {
    'fail-name': [
      {
        on,
        message: 'otherName',
        fix: null,
        look: 'ls -l /var/lib/kubelet/pki',
        text: 'has a kubelet client certificate for system:node:cp-2, but the API server expects system:node:cp-1',
      },
    ],
    'fail-group': [
      {
        on,
        message: 'otherGroup',
        text: 'has a kubelet client certificate for group masters, but the API server expects system:nodes',
      },
    ],
    'fail-authority': [
      {
        on,
        message: 'otherAuthority',
        text: 'has a kubelet client certificate that the cluster CA did not sign: the issuer is CN=old',
      },
    ],
  },
  notApplicable: ['na-no-certificate', 'na-no-machine', 'na-no-authority'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.certificate.(isTrusted)': 'a Node can have the CA certificate elsewhere',
    'Document json.(certificate)': 'a kubelet can have its certificate elsewhere',
  },
});
