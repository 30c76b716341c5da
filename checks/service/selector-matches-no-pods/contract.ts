import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-one-pod-of-two',
    'pass-scaled-to-zero',
    'pass-daemon-set-without-nodes',
    'pass-replica-set-of-its-own',
    'pass-pod-of-set-at-zero',
    'pass-finished-job',
    'pass-green-half',
    'pass-namesake-has-other-service',
    'pass-job-without-port',
    'pass-pod-not-ready',
    'pass-namesake-at-zero',
    'pass-one-related-workload',
    'pass-jobs-without-traffic',
    'pass-only-a-job',
    'pass-headless-with-job',
  ],
  fail: {
    'fail-typo-in-selector': [
      {
        on: 'Service shop/cart',
        message: 'noMatch',
        text: 'selector app=crt matches no workload and no Pod; its namespace has 1 Pod',
        evidence: ['Deployment shop/cart creates Pods with app=cart'],
      },
    ],
    'fail-selects-other-program': [
      {
        on: 'Service shop/cart',
        message: 'otherProgram',
        text: 'selector app=catalog matches the Pods of Deployment shop/catalog, but not the Pods of Deployment shop/cart, which no Service selects',
      },
    ],
    'fail-selects-job-too': [
      {
        on: 'Service shop/cart',
        message: 'jobToo',
        text: 'selector app=cart also matches the Pods of Job shop/migrate, which serve none of its ports',
      },
    ],
    'fail-same-labels-other-namespace': [{ on: 'Service shop/cart', message: 'noMatch' }],
    'fail-only-completed-job-pods': [{ on: 'Service shop/cart', message: 'noMatch' }],
    'fail-label-named-constructor': [
      { on: 'Service shop/cart', message: 'noMatch', fix: 'kubectl set selector service/cart -n shop app=cart' },
    ],
    'fail-one-of-two-labels': [{ on: 'Service shop/cart', message: 'noMatch' }],
    'fail-selects-old-version': [{ on: 'Service shop/cart', message: 'noMatch' }],
    'fail-service-alone': [{ on: 'Service shop/cart', message: 'noMatch' }],
    'fail-misspelt-role': [
      {
        on: 'Service shop/cart',
        message: 'noMatch',
        fix: 'kubectl set selector service/cart -n shop cluster=db,role=replica',
      },
    ],
    'fail-misspelt-selector-of-operator': [{ on: 'Cluster shop/db', message: 'noMatch' }],
    'fail-role-that-no-pod-has': [{ on: 'Cluster shop/db', message: 'noMatch' }],
    'fail-component-with-other-labels': [
      {
        on: 'Service kube-system/cart',
        message: 'noMatch',
        fix: 'kubectl set selector service/cart -n kube-system <LABELS>',
      },
    ],
    'fail-selector-typo': [{ on: 'Service selector-typo/cart', message: 'noMatch' }],
    'fail-openshift-operator-is-down': [
      { on: 'Service openshift-machine-api/machine-api-operator-webhook', message: 'noMatch' },
    ],
    'fail-job-lacks-a-label': [
      {
        on: 'Service shop/cart',
        message: 'jobToo',
        fix: `kubectl patch service/cart -n shop -p '{"spec":{"selector":{"tier":"web"}}}'`,
      },
    ],
    'fail-label-lost-in-rollout': [
      {
        on: 'Service shop/cart',
        message: 'noMatch',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"metadata":{"labels":{"version":"v1"}}}}}'`,
      },
    ],
    'fail-new-version-rolled-out': [
      {
        on: 'Service shop/cart',
        message: 'noMatch',
        fix: 'kubectl set selector service/cart -n shop app=cart,version=v2',
      },
    ],
    'fail-related-name': [
      {
        on: 'Service shop/cart-http',
        message: 'noMatch',
        fix: 'kubectl set selector service/cart-http -n shop app=cart',
      },
    ],
    'fail-selector-patched': [
      { on: 'Service shop/basket', message: 'noMatch', fix: 'kubectl set selector service/basket -n shop app=cart' },
    ],
  },
  notApplicable: [
    'na-external-name',
    'na-no-selector',
    'na-slices-of-another-controller',
    'na-deleted',
    'na-role-of-operator',
    'na-role-given-at-run-time',
    'na-component-outside-of-pods',
    'na-moved-by-rollout',
    'na-primary-missing',
    'na-openshift-without-platform',
  ],
  inconclusive: ['inconclusive-changed-a-minute-ago'],
  healthyWithout: {
    'Job spec.template.**': 'a Job without these labels is not selected',
    'Service spec.ports.**': 'a Service without ports gets no traffic',
    'ReplicaSet metadata.ownerReferences.**': 'a ReplicaSet without an owner may be scaled up at any time',
    'Service spec.selector.version': 'without the label of the old ReplicaSet, the selector matches',
    'Service spec.selector': 'a Service without a selector gets its endpoints from elsewhere',
    'Service spec.selector.app': 'without its only label, the selector is empty',
    'Service spec.selector.constructor': 'without its only label, the selector is empty',
    'Service spec.selector.tier': 'without the label that no Pod has, the selector matches',
    'Service spec.selector.role': 'without the misspelt label, the selector matches',
    'Service spec.selector.rolle': 'without the misspelt label, the selector matches',
    'Service spec.selector.cluster': 'without its only label, the selector is empty',
    'Service spec.selector.component': 'without its only label, the selector is empty',
    'Pod spec.containers.**': 'a component without a Pod runs outside of the cluster',
    'Pod spec.containers': 'a component without a Pod runs outside of the cluster',
    'Pod (status.phase)': 'a Pod that is not known to be finished counts as running',
  },
});
