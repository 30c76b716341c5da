import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ready'],
  fail: {
    'fail-crash-loop': [
      {
        on,
        message: 'down',
        fix: null,
        look: 'kubectl describe pod/node-local-dns-worker-1 -n kube-system',
        text: 'has no Ready Pod of its DNS cache kube-system/node-local-dns, so its Pods may not resolve any name: container node-cache is in CrashLoopBackOff after 6 restarts',
      },
    ],
    'fail-between-two-crashes': [{ on, message: 'down' }],
    'fail-not-ready': [{ on, message: 'down' }],
  },
  notApplicable: ['na-alone', 'na-no-cache', 'na-left-out', 'na-node-not-ready', 'na-virtual', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-pod', 'inconclusive-node-ready-just-now', 'inconclusive-no-condition'],
  healthyWithout: {
    'Pod status.(containerStatuses[].lastState.terminated)': 'a Ready Pod without a recorded crash is healthy',
  },
});
