import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-available', 'pass-no-condition'],
  fail: {
    'fail-no-route': [
      {
        on,
        message: 'unavailable',
        text: 'reports NetworkUnavailable, and accepts no new Pods: RouteController failed to create a route',
      },
    ],
    'fail-every-worker': [
      {
        on,
        message: 'everywhere',
        look: 'kubectl get pods -A -o wide --field-selector spec.nodeName=worker-1',
        text: 'reports NetworkUnavailable, as every worker does, so no worker accepts new Pods: RouteController failed to create a route',
      },
    ],
    'fail-taint-left': [
      {
        on,
        message: 'taintLeft',
        fix: 'kubectl taint node worker-1 node.kubernetes.io/network-unavailable-',
        text: 'accepts no new Pods because of the taint network-unavailable, but does not report NetworkUnavailable',
      },
    ],
    'fail-taint-without-condition': [{ on, message: 'taintLeft' }],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: ['inconclusive-unavailable-just-now', 'inconclusive-available-just-now'],
  healthyWithout: {
    'Node spec.taints.**': 'the Node accepts new Pods, and reports no problem',
  },
});
