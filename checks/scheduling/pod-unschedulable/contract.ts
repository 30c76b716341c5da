import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/web-1';

export default defineContract(check, {
  pass: ['pass-about-to-be-bound'],
  fail: {
    'fail-no-room': [
      {
        on: 'Deployment shop/web',
        message: 'unschedulable',
        look: 'kubectl describe pod/web-5d9c7b-x2k4p -n shop',
        text: 'is unschedulable: 0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s). preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.',
        evidence: [
          '1 Node: insufficient cpu (worker-1: cpu 4 (1500m free))',
          '1 Node: untolerated taint dedicated=db:NoSchedule (worker-2)',
        ],
      },
    ],
    'fail-words-of-older-release': [{ on, message: 'unschedulable' }],
    'fail-pod-alone': [{ on, message: 'unschedulable' }],
    'fail-no-message': [{ on, message: 'unschedulable', text: 'is unschedulable: the scheduler reports no reason' }],
    'fail-reason-of-other-scheduler': [{ on, message: 'unschedulable' }],
    'fail-scheduler-error': [
      {
        on,
        message: 'failed',
        text: 'is Pending with SchedulerError: running PreFilter plugin "VolumeBinding": node "worker-1" not found',
        evidence: [
          '1 Node: selector, taints and resources fit: check volumes, devices, host ports and other Pods (worker-1)',
          '1 Node: untolerated taint dedicated=db:NoSchedule (worker-2)',
        ],
      },
    ],
    'fail-old-gate': [
      { on, message: 'gated', fix: null, text: 'has been SchedulingGated (example.com/quota) for more than 30m' },
    ],
    'fail-gate-already-taken-away': [{ on, message: 'gated' }],
    'fail-low-priority-may-not-wait': [{ on, message: 'unschedulable' }],
    'fail-no-volume-fits': [{ on: 'Deployment no-volume-fits/db', message: 'unschedulable' }],
    'fail-all-workers-tainted': [{ on: 'Deployment all-workers-tainted/search', message: 'unschedulable' }],
    'fail-negative-priority-without-claim': [{ on: 'Pod shop/filler-1', message: 'unschedulable' }],
    'fail-old-pod-has-host-port': [
      {
        on: 'Deployment shop/cart',
        message: 'unschedulable',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`,
      },
    ],
  },
  notApplicable: [
    'na-scheduled',
    'na-deleted',
    'na-finished',
    'na-no-condition',
    'na-young-gate',
    'na-placeholder-may-wait',
    'na-waits-for-spare-room',
  ],
  inconclusive: ['inconclusive-within-grace', 'inconclusive-gate-taken-away-just-now', 'inconclusive-odd-status'],
  options: { 'fail-no-message': { ignoreBelowPriority: 0 }, 'na-placeholder-may-wait': { ignoreBelowPriority: 0 } },
  healthyWithout: {
    'Pod status':
      'no scheduler has processed the Pod: control-plane/scheduler-inactive and scheduling/scheduler-name-unknown',
    'Pod status.conditions.**':
      'no scheduler has processed the Pod: control-plane/scheduler-inactive and scheduling/scheduler-name-unknown',
  },
});
