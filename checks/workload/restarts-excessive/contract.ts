import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart';

export default defineContract(check, {
  pass: ['pass-few', 'pass-long-ago', 'pass-few-since-recording'],
  fail: {
    'fail-since-recording': [
      {
        on,
        message: 'often',
        look: 'kubectl logs pod/cart -n shop -c cart --tail=50',
        text: 'container cart has restarted 7 times since 2026-01-01T10:37:00Z, more often than 5 in 1h',
      },
    ],
    'fail-young-pod': [
      {
        on,
        message: 'often',
        look: 'kubectl logs pod/cart -n shop -c cart --tail=50 --previous',
        text: 'container cart has restarted 6 times since 2026-01-01T11:10:00Z, more often than 5 in 1h',
        evidence: ['container cart terminated at 2026-01-01T11:49:50Z with exit code 1; an application error'],
      },
    ],
  },
  notApplicable: ['na-finished', 'na-crash-loop'],
  inconclusive: [
    'inconclusive-not-recorded',
    'inconclusive-recorded-just-now',
    'inconclusive-recorded-long-ago',
    'inconclusive-no-restart-count',
    'inconclusive-allowed-in-half-the-window',
    'inconclusive-below-the-rate',
    'inconclusive-pod-replaced',
  ],
  healthyWithout: {
    'Pod status': 'a Pod without a status has started no container',
    'Pod status.(containerStatuses[])': 'a Pod without a status has started no container',
    'Pod status.containerStatuses[].(state.running.startedAt)':
      'a container without a start time counts as in a crash loop, which another check reports',
  },
});
