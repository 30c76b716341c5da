import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-running',
    'pass-other-crash',
    'pass-recovered',
    'pass-socket-file',
    'pass-error-before-last-lines',
    'pass-exits-with-zero',
    'pass-runs-for-two-minutes',
  ],
  fail: {
    'fail-two-containers': [
      {
        on,
        message: 'inPod',
        look: 'kubectl logs pod/cart-1 -n shop -c proxy --tail=50',
        text: 'container proxy cannot listen, because another process of the Pod uses the port: bind: Address already in use',
        evidence: ['container cart declares port 8080/TCP', 'container proxy declares port 8080/TCP'],
      },
    ],
    'fail-between-crashes': [
      { on, message: 'inPod', look: 'kubectl logs pod/cart-1 -n shop -c proxy --tail=50 --previous' },
    ],
    'fail-host-network': [
      {
        on,
        message: 'onNode',
        look: 'ss -ltunp',
        text: 'container proxy cannot listen, because another process of Node worker-1 uses the port: bind: Address already in use',
      },
    ],
    'fail-other-wordings': [
      { on, message: 'inPod' },
      { on: 'Pod shop-2/cart-1', message: 'inPod' },
      { on: 'Pod shop-3/cart-1', message: 'inPod' },
      { on: 'Pod shop-4/cart-1', message: 'inPod' },
      { on: 'Pod shop-5/cart-1', message: 'inPod' },
    ],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: [
    'inconclusive-log-not-recorded',
    'inconclusive-end-not-recorded',
    'inconclusive-no-status-of-container',
  ],
  healthyWithout: { 'Pod status': 'a Pod that no kubelet has acknowledged has started nothing' },
});
