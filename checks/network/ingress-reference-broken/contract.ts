import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Ingress shop/shop';

export default defineContract(check, {
  pass: ['pass-port-by-number', 'pass-port-by-name', 'pass-external-name'],
  fail: {
    'fail-service-missing': [
      {
        on,
        message: 'noService',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"cart"}]'`,
        text: 'routes shop.example/cart to Service crat, which does not exist',
      },
    ],
    'fail-ingress-alone': [
      {
        on,
        message: 'noService',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"'<SERVICE>'"}]'`,
      },
    ],
    'fail-default-backend': [
      {
        on,
        message: 'noService',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/defaultBackend/service/name","value":"'<SERVICE>'"}]'`,
        text: 'routes other requests to Service gone, which does not exist',
      },
    ],
    'fail-two-paths': [
      {
        on,
        message: 'noService',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"'<SERVICE>'"},{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"'<SERVICE>'"}]'`,
        text: 'routes */ and 1 more to Service gone, which does not exist',
      },
    ],
    'fail-port-missing': [
      {
        on,
        message: 'noPort',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port","value":{"number":80}}]'`,
        text: 'routes shop.example/cart to port 81 of Service cart, which has only http (80)',
      },
    ],
    'fail-port-name-missing': [{ on, message: 'noPort' }],
    'fail-port-of-pods': [
      {
        on,
        message: 'targetPort',
        text: 'routes shop.example/cart to port 8080, which is a targetPort of Service cart; many ingress controllers reject that',
      },
    ],
    'fail-port-of-service-changed': [
      {
        on: 'Ingress shop/shop',
        message: 'noPort',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port","value":{"number":'<PORT>'}}]'`,
      },
    ],
  },
  notApplicable: ['na-port-from-annotation', 'na-leads-to-bucket', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: {
    'Ingress spec.rules.**': 'an Ingress without a backend routes to no Service',
    'Ingress spec.defaultBackend.**': 'an Ingress without a backend routes to no Service',
  },
});
