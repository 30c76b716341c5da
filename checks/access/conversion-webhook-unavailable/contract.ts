import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'CustomResourceDefinition reports.example.com';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-url', 'pass-other-kind-failed'],
  fail: {
    'fail-other-version-served': [
      { on, message: 'unavailable', fix: null, look: 'kubectl get services,endpointslices,pods -n shop' },
    ],
    'fail-no-service': [
      {
        on,
        message: 'unavailable',
        text: 'has an unavailable conversion webhook, so requests for its custom resources can fail: Service shop/operator does not exist',
        evidence: ['webhook: Service shop/operator, port 443', 'served versions: v1, v2'],
      },
    ],
    'fail-no-ready-endpoint': [{ on, message: 'unavailable' }],
    'fail-ca-expired': [{ on, message: 'unavailable' }],
    'fail-no-ca': [{ on, message: 'unavailable' }],
    'fail-one-version': [
      {
        on,
        message: 'notNeeded',
        text: 'has an unavailable conversion webhook, but only one version and nothing to convert: Service shop/operator does not exist',
      },
    ],
    'fail-call-failed': [
      {
        on,
        message: 'unavailable',
        text: 'has an unavailable conversion webhook, so requests for its custom resources can fail: Namespace old is stuck in Terminating: Post "https://operator.shop.svc:443/convert?...": x509: certificate signed by unknown authority',
      },
    ],
    'fail-two-stored-versions': [{ on, message: 'unavailable' }],
    'fail-url-ca-expired': [{ on, message: 'unavailable' }],
  },
  notApplicable: ['na-no-webhook', 'na-being-deleted'],
  inconclusive: ['inconclusive-names-nothing', 'inconclusive-new', 'inconclusive-pod-not-ready-for-a-minute'],
  healthyWithout: {
    'CustomResourceDefinition spec.conversion.webhook.clientConfig.caBundle':
      'a webhook with a URL can have a certificate from a public CA',
    'CustomResourceDefinition spec.(conversion.strategy)': 'without a strategy, the API server converts by itself',
    'CustomResourceDefinition spec.group': 'without group and kind, no failed conversion matches the CRD',
    'CustomResourceDefinition spec.(names.kind)': 'without group and kind, no failed conversion matches the CRD',
    'EndpointSlice endpoints[].(conditions.ready)': 'a condition that is not set means ready',
    'Namespace (status.conditions[].message)': 'without the message, no conversion is known to have failed',
    'Namespace (status.conditions[].status)': 'without the condition, no conversion is known to have failed',
  },
});
