import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';
const alone = 'is Running but not Ready, and no other replica is Ready';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-ready-beside-unready', 'pass-standby'],
  fail: {
    'fail-probe': [
      {
        on,
        message: 'noneReady',
        look: 'kubectl describe pod/cart-1 -n shop',
        evidence: [
          'on Node worker-1',
          'probe of container cart: GET :8080/ready, every 10s, timeout 1s, 3 failures',
          "2026-01-01T11:59:55Z Readiness probe failed: couldn't find port: web",
        ],
      },
    ],
    'fail-bare-pod': [{ on, message: 'noneReady', text: `${alone}: container cart fails its readiness probe` }],
    'fail-one-of-two': [
      {
        on: 'Deployment shop/cart',
        message: 'notReady',
        fix: 'kubectl delete pod cart-5d9c7b-a -n shop',
        look: 'kubectl logs pod/cart-5d9c7b-a -n shop -c cart --tail=50',
        text: 'is Running but not Ready: container cart fails its readiness probe',
      },
    ],
    'fail-new-revision': [{ on: 'Deployment shop/cart', message: 'notReady' }],
    'fail-sibling-is-deleted': [{ on: 'StatefulSet shop/cart', message: 'noneReady' }],
    'fail-both-of-two': [{ on: 'StatefulSet shop/cart', message: 'noneReady' }],
    'fail-static-pods': [{ on: 'Pod kube-system/kube-scheduler-cp', message: 'noneReady' }],
    'fail-one-container-of-two': [
      { on, message: 'noneReady', text: `${alone}: container cart fails its readiness probe` },
    ],
    'fail-sidecar': [{ on, message: 'noneReady', text: `${alone}: container proxy fails its readiness probe` }],
    'fail-readiness-gate': [
      { on, message: 'noneReady', text: `${alone}: readiness gate target-health.elbv2.k8s.aws/web is False` },
    ],
    'fail-readiness-gate-never-set': [
      { on, message: 'noneReady', text: `${alone}: readiness gate example.com/warm is not set` },
    ],
    'fail-node-lost': [
      { on, message: 'noneReady', text: `${alone}: its containers are ready, so its Node may be NotReady` },
    ],
    'fail-startup-overdue': [
      { on, message: 'noneReady', text: `${alone}: container cart has not passed its startup probe` },
    ],
    'fail-waits-for-service': [{ on, message: 'noneReady' }],
    'fail-initial-delay-over': [{ on, message: 'noneReady' }],
    'fail-readiness-path-gone': [{ on: 'Deployment readiness-path-gone/cart', message: 'noneReady' }],
    'fail-wrong-port': [
      {
        on: 'Pod shop/cart-1',
        message: 'noneReady',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","readinessProbe":{"httpGet":{"port":80}}}]}}' -o json | kubectl replace --force -f -`,
      },
    ],
  },
  notApplicable: [
    'na-deleted',
    'na-finished',
    'na-job',
    'na-completed-while-running',
    'na-pending',
    'na-crash-loop',
    'na-one-container-has-ended',
    'na-not-scheduled',
    'na-daemon-on-lost-node',
  ],
  inconclusive: [
    'inconclusive-young',
    'inconclusive-restarted',
    'inconclusive-initial-delay',
    'inconclusive-slow-start',
    'inconclusive-no-condition',
    'inconclusive-no-status-of-container',
    'inconclusive-one-status-missing',
  ],
});
