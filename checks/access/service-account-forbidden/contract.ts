import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-once', 'pass-other-account', 'pass-outside-of-sample'],
  fail: {
    'fail-json-in-json': [
      {
        on,
        message: 'forbidden',
        fix: 'kubectl create role cart-get-secrets-cart --verb=get --resource=secrets --resource-name=cart -n shop && kubectl create rolebinding cart-get-secrets-cart --role=cart-get-secrets-cart --serviceaccount=shop:cart -n shop',
      },
    ],
    'fail-healthy-pod': [
      {
        on,
        message: 'forbidden',
        fix: 'kubectl create clusterrole shop-cart-list-endpointslices.discovery.k8s.io --verb=list --resource=endpointslices.discovery.k8s.io && kubectl create clusterrolebinding shop-cart-list-endpointslices.discovery.k8s.io --clusterrole=shop-cart-list-endpointslices.discovery.k8s.io --serviceaccount=shop:cart',
        text: 'gets Forbidden: ServiceAccount shop/cart cannot list endpointslices.discovery.k8s.io at the cluster scope',
      },
    ],
    'fail-crashing-pod': [
      {
        on,
        message: 'forbidden',
        text: 'gets Forbidden: ServiceAccount shop/cart cannot get secrets in the namespace "shop"',
      },
    ],
  },
  notApplicable: ['na-finished'],
  inconclusive: ['inconclusive-log-not-recorded', 'inconclusive-no-container-state'],
  healthyWithout: {
    'Pod spec.serviceAccountName': 'the Pod then runs as the ServiceAccount default, which no error names',
    'Pod status.**': 'only a Pod that has started writes a log',
    'Pod spec.containers.**': 'a Pod without containers writes no log',
  },
});
