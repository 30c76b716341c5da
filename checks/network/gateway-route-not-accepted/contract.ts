import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'HTTPRoute shop/cart';

export default defineContract(check, {
  pass: ['pass-accepted', 'pass-earlier-spec', 'pass-service-mesh'],
  fail: {
    'fail-gateway-of-other-group': [
      {
        on: 'GRPCRoute shop/cart',
        message: 'noAnswer',
        look: 'kubectl describe grpcroute.gateway.networking.k8s.io/cart -n shop',
      },
    ],
    'fail-not-accepted': [
      {
        on,
        message: 'rejected',
        text: 'is not Accepted by Gateway shop/web: NoMatchingListenerHostname: no listener has the host shop.example',
      },
    ],
    'fail-backend-not-found': [
      {
        on,
        message: 'unresolved',
        look: 'kubectl describe httproute.gateway.networking.k8s.io/cart -n shop',
        text: 'is Accepted by Gateway shop/web, but ResolvedRefs is False: BackendNotFound',
      },
    ],
    'fail-no-gateway': [
      {
        on,
        message: 'noGateway',
        fix: `kubectl patch httproute.gateway.networking.k8s.io/cart -n shop --type=json -p '[{"op":"add","path":"/spec/parentRefs/0/namespace","value":"infra"}]'`,
        text: 'refers to Gateway shop/web, which does not exist',
      },
    ],
    'fail-gateway-deleted': [{ on, message: 'noGateway', look: 'kubectl get gateways.gateway.networking.k8s.io -A' }],
    'fail-no-answer': [
      {
        on: 'GRPCRoute shop/cart',
        message: 'noAnswer',
        text: 'refers to Gateway shop/web, but no controller has reported a status',
      },
    ],
    'fail-second-gateway': [{ on, message: 'rejected' }],
    'fail-other-listeners': [
      { on, message: 'noAnswer' },
      { on, message: 'noAnswer' },
    ],
    'fail-gateway-misspelt': [
      {
        on: 'HTTPRoute shop/cart',
        message: 'noGateway',
        fix: `kubectl patch httproute.gateway.networking.k8s.io/cart -n shop --type=json -p '[{"op":"add","path":"/spec/parentRefs/0/name","value":"webs"}]'`,
      },
    ],
  },
  notApplicable: ['na-no-parent', 'na-being-deleted'],
  inconclusive: ['inconclusive-new', 'inconclusive-not-observed', 'inconclusive-pending', 'inconclusive-no-namespace'],
  healthyWithout: {
    '* spec.(parentRefs[])': 'a route without parentRefs serves nothing on purpose',
    'HTTPRoute spec.parentRefs[].namespace': 'the Gateway is then in the namespace of the route',
    'HTTPRoute status.parents[].(conditions[].observedGeneration)': 'the condition is then about an earlier spec',
    'HTTPRoute status.parents[].conditions[].(type)': 'a controller may leave out ResolvedRefs',
    'HTTPRoute status.parents[].conditions[].(status)': 'only False reports a broken reference',
  },
});
