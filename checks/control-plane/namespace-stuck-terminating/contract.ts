import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Namespace old';

export default defineContract(check, {
  pass: ['pass-active', 'pass-finalizer-without-deletion'],
  fail: {
    'fail-finalizer': [
      {
        on,
        message: 'notEmpty',
        text: 'is stuck in Terminating since 2026-01-01T11:40:00Z, and still has objects: Some resources are remaining: configmaps. has 1 resource instances, widgets.example.com has 2 resource instances; Some content in the namespace has finalizers remaining: example.com/hold in 3 resource instances',
        fix: 'kubectl get configmaps,widgets.example.com -n old -o json | kubectl patch -f - --type=merge -p \'{"metadata":{"finalizers":null}}\'',
      },
    ],
    'fail-pods-remain': [
      {
        on,
        message: 'notEmpty',
        fix: null,
        look: 'kubectl get pods -n old -o custom-columns=KIND:.kind,NAME:.metadata.name,FINALIZERS:.metadata.finalizers',
      },
    ],
    'fail-api-unavailable': [
      {
        on,
        message: 'notEmptied',
        text: 'is stuck in Terminating since 2026-01-01T11:40:00Z, and its objects cannot be deleted: Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1',
        fix: null,
        look: 'kubectl get apiservices',
      },
    ],
    'fail-held-itself': [
      {
        on,
        message: 'notFinalized',
        text: 'is stuck in Terminating since 2026-01-01T11:40:00Z, blocked by controller.cattle.io/namespace-auth',
        fix: null,
      },
    ],
    'fail-not-seen': [
      {
        on,
        message: 'notSeen',
        text: 'is stuck in Terminating since 2026-01-01T11:49:50Z, and the namespace controller has not processed it',
        fix: null,
        look: 'kubectl logs -n kube-system -l component=kube-controller-manager --tail=30 --prefix --ignore-errors',
      },
    ],
  },
  inconclusive: ['inconclusive-deleted-just-now'],
  healthyWithout: { 'Namespace metadata.deletionTimestamp': 'a namespace that is not being deleted may stay' },
});
