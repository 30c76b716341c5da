import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-with-address'],
  fail: {
    'fail-refused': [
      {
        on: 'Ingress shop/web',
        message: 'refused',
        text: 'has no address, and its controller reports FailedDeployModel: AccessDenied: elasticloadbalancing:CreateLoadBalancer',
      },
    ],
  },
  notApplicable: ['na-succeeded-later', 'na-other-controller'],
  inconclusive: ['inconclusive-just-now'],
  healthyWithout: { 'Document json.**': 'an Ingress without a Warning event is skipped' },
});
