import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';
const otherEvent = 'the event is then about something else';

export default defineContract(check, {
  pass: ['pass-no-event', 'pass-recovered', 'pass-failed-long-ago', 'pass-other-container'],
  fail: {
    'fail-post-start': [
      {
        on,
        message: 'postStart',
        look: 'kubectl describe pod/cart-1 -n shop',
        text: 'container cart is killed after each start, because its postStart hook fails (FailedPostStartHook)',
        evidence: ['its containers have 30s to terminate, including their preStop hooks'],
      },
    ],
    'fail-post-start-without-event': [{ on, message: 'postStart' }],
    'fail-pre-stop': [
      {
        on,
        message: 'preStop',
        text: 'container cart was terminated although its preStop hook failed (FailedPreStopHook)',
      },
    ],
    'fail-pre-stop-while-deleted': [{ on, message: 'preStop' }],
    'fail-event-without-time': [{ on, message: 'postStart' }],
  },
  notApplicable: ['na-no-hook', 'na-finished'],
  inconclusive: ['inconclusive-no-container', 'inconclusive-no-status-of-container'],
  healthyWithout: {
    'Event reason': otherEvent,
    'Event involvedObject': otherEvent,
    'Event involvedObject.name': otherEvent,
    'Pod status': 'a Pod that no kubelet has acknowledged has started nothing',
    'Pod spec.containers[]': 'a container that does not exist has no hook',
    'Pod spec.containers[].lifecycle.**': 'a container without a hook has no failed hook',
  },
});
