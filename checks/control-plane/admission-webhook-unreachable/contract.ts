import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ValidatingWebhookConfiguration shop-rules';

export default defineContract(check, {
  pass: [
    'pass-ready',
    'pass-ca-bundle-of-two',
    'pass-call-succeeded-since',
    'pass-other-webhook-failed',
    'pass-denied',
    'pass-ignored-call-failed',
    'pass-replica-set-being-deleted',
    'pass-by-url',
    'pass-external-name',
    'pass-headless-with-routing',
    'pass-headless-in-a-managed-cluster',
  ],
  fail: {
    'fail-service-missing': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: Service shop/rules does not exist',
        evidence: [
          'webhook rules.shop.example.com: CREATE of deployments; failurePolicy Fail, timeout 10s, in all namespaces',
        ],
        fix: 'kubectl delete validatingwebhookconfiguration/shop-rules',
      },
    ],
    'fail-default-policy': [{ on: 'MutatingWebhookConfiguration shop-rules', message: 'blocks' }],
    'fail-port-missing': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: Service shop/rules has no port 8443',
        fix: 'kubectl patch validatingwebhookconfiguration/shop-rules -p \'{"webhooks":[{"name":"rules.shop.example.com","clientConfig":{"service":{"port":443}}}]}\'',
      },
    ],
    'fail-none-ready': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: Service shop/rules has no ready endpoint for port 443',
        fix: 'kubectl patch validatingwebhookconfiguration/shop-rules -p \'{"webhooks":[{"name":"rules.shop.example.com","failurePolicy":"Ignore"}]}\'',
      },
    ],
    'fail-headless': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: Service shop/rules is headless, and the API server calls the ClusterIP',
      },
    ],
    'fail-endpoints-null': [{ on, message: 'blocks' }],
    'fail-other-port-ready': [{ on, message: 'blocks' }],
    'fail-ca-expired': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: the certificates in its caBundle expired at 2025-12-01T00:00:00Z',
      },
    ],
    'fail-ca-unreadable': [{ on, message: 'blocks' }],
    'fail-ca-expired-by-url': [{ on, message: 'blocks' }],
    'fail-ca-empty': [
      {
        on,
        message: 'untrusted',
        text: 'webhook rules.shop.example.com has no caBundle: calls fail with x509 unless the API server already trusts its CA',
        fix: null,
      },
    ],
    'fail-ca-empty-and-ignored': [
      {
        on,
        message: 'untrustedIgnored',
        text: 'webhook rules.shop.example.com (failurePolicy Ignore) has no caBundle, so the API server may skip the webhook',
      },
    ],
    'fail-second-call-of-a-message': [{ on, message: 'blocks' }],
    'fail-service-missing-and-ca-expired': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: Service shop/rules does not exist; the certificates in its caBundle expired at 2025-12-01T00:00:00Z',
      },
    ],
    'fail-call-failed': [
      {
        on,
        message: 'blocks',
        text: 'webhook rules.shop.example.com blocks matching requests: ReplicaSet shop/web-5b79 reports "failed calling webhook": failed to call webhook: Post "https://rules.shop.svc:443/?...": context deadline exceeded',
      },
    ],
    'fail-call-by-url-failed': [{ on, message: 'blocks' }],
    'fail-namespace-cannot-be-emptied': [{ on, message: 'blocks' }],
    'fail-pods-everywhere': [
      {
        on,
        message: 'blocksSystem',
        text: 'webhook rules.shop.example.com blocks matching requests, including Nodes, or Pods or Leases in kube-system: Service shop/rules does not exist',
      },
    ],
    'fail-every-resource': [{ on, message: 'blocksSystem' }],
    'fail-pods-of-most-namespaces': [{ on, message: 'blocksSystem' }],
    'fail-node-status': [{ on, message: 'blocksSystem' }],
    'fail-leases': [{ on, message: 'blocksSystem' }],
    'fail-pods-but-in-few-namespaces': [{ on, message: 'blocks' }],
    'fail-pods-of-kube-system-only': [{ on, message: 'blocks' }],
    'fail-pods-with-a-label': [{ on, message: 'blocks' }],
    'fail-pods-under-a-condition': [{ on, message: 'blocks' }],
    'fail-pods-exec': [{ on, message: 'blocks' }],
    'fail-ignored': [
      {
        on,
        message: 'passedOver',
        text: 'webhook rules.shop.example.com is skipped (failurePolicy Ignore): Service shop/rules does not exist',
      },
    ],
    'fail-second-webhook': [
      {
        on,
        message: 'blocks',
        fix: 'kubectl patch validatingwebhookconfiguration/shop-rules -p \'{"webhooks":[{"name":"rules.shop.example.com","$patch":"delete"}]}\'',
      },
    ],
    'fail-webhook-left-behind': [
      {
        on: 'ValidatingWebhookConfiguration image-policy',
        message: 'blocks',
        fix: 'kubectl delete validatingwebhookconfiguration/image-policy',
      },
    ],
    'fail-vital-subresources': [
      { on, message: 'blocksSystem' },
      { on, message: 'blocksSystem' },
      { on, message: 'blocksSystem' },
    ],
    'fail-service-misspelt': [
      {
        on: 'ValidatingWebhookConfiguration shop-rules',
        message: 'blocks',
        fix: 'kubectl patch validatingwebhookconfiguration/shop-rules -p \'{"webhooks":[{"name":"rules.shop.example.com","clientConfig":{"service":{"name":"rules"}}}]}\'',
      },
    ],
    'fail-service-missing-beside-pods': [
      {
        on: 'ValidatingWebhookConfiguration shop-rules',
        message: 'blocks',
        fix: 'kubectl patch validatingwebhookconfiguration/shop-rules -p \'{"webhooks":[{"name":"rules.shop.example.com","failurePolicy":"Ignore"}]}\'',
      },
    ],
    'fail-one-webhook-left-behind': [
      {
        on: 'ValidatingWebhookConfiguration shop-rules',
        message: 'blocks',
        fix: 'kubectl patch validatingwebhookconfiguration/shop-rules -p \'{"webhooks":[{"name":"rules.shop.example.com","$patch":"delete"}]}\'',
      },
    ],
  },
  notApplicable: ['na-no-webhooks', 'na-no-rules'],
  inconclusive: ['inconclusive-names-nothing'],
  healthyWithout: {
    'Pod spec.(containers[])': 'an API server whose flags are not seen may route to endpoints',
    'Service spec.clusterIP': 'a Service has a ClusterIP unless the field is None',
    'Pod metadata.annotations': 'an API server that is not a static Pod is not visible, and may route to endpoints',
    'Pod metadata.annotations.kubernetes.io/config.mirror':
      'an API server that is not a static Pod is not visible, and may route to endpoints',
    'ValidatingWebhookConfiguration webhooks': 'without webhooks nothing is called',
    'ValidatingWebhookConfiguration webhooks[]': 'a webhook that is not there is not called',
    'ValidatingWebhookConfiguration webhooks[].rules': 'a webhook without rules is never called',
    'ValidatingWebhookConfiguration webhooks[].rules[]': 'the only rule; a webhook without rules is never called',
    'MutatingWebhookConfiguration webhooks': 'without webhooks nothing is called',
    'MutatingWebhookConfiguration webhooks[]': 'a webhook that is not there is not called',
    'MutatingWebhookConfiguration webhooks[].rules': 'a webhook without rules is never called',
    'MutatingWebhookConfiguration webhooks[].rules[]': 'the only rule; a webhook without rules is never called',
    'ValidatingWebhookConfiguration webhooks[].clientConfig.service.port':
      'port 443 is the default, and the Service has it',
    'ValidatingWebhookConfiguration webhooks[].clientConfig.caBundle':
      'a webhook by URL may have a certificate from a public CA',
    'EndpointSlice endpoints[].(conditions.ready)': 'a condition that is not set means ready',
    'ReplicaSet (status.conditions[].message)': 'without the message of the condition no call is known to have failed',
    'Namespace (status.conditions[].message)': 'without the message of the condition no call is known to have failed',
  },
});
