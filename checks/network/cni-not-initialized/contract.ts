import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-other-reason', 'pass-ready-without-agent'],
  fail: {
    'fail-one-of-two': [
      {
        on,
        message: 'notInitialized',
        text: 'is NotReady, because its CNI plugin is not initialized: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized',
        evidence: ['no DaemonSet of a CNI agent is installed'],
      },
    ],
    'fail-new-cluster': [
      {
        on: 'Node cp-1',
        message: 'noNodeReady',
        text: 'is NotReady, because its CNI plugin is not initialized, and no other Node is Ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized',
      },
    ],
    'fail-agent-there': [
      {
        on,
        message: 'notInitialized',
        look: 'kubectl get pods -A -o wide --field-selector spec.nodeName=worker-1',
        evidence: ['Pod kube-system/kindnet-x1 is Running, Ready False'],
      },
    ],
    'fail-words-of-dockershim': [{ on, message: 'notInitialized' }],
    'fail-among-other-problems': [{ on, message: 'notInitialized' }],
    'fail-other-runtime': [{ on, message: 'notInitialized' }],
    'fail-cni-agent-left-out': [{ on: 'Node kind-worker', message: 'notInitialized' }],
    'fail-each-phrase': [1, 2, 3, 4, 5].map(n => ({ on: `Node worker-${n}`, message: 'noNodeReady' as const })),
  },
  notApplicable: ['na-unknown', 'na-no-condition', 'na-deleted', 'na-removed-by-autoscaler'],
  inconclusive: ['inconclusive-node-just-joined', 'inconclusive-no-message', 'inconclusive-odd-status'],
  healthyWithout: {
    'Node (status.conditions[].type)': 'node/heartbeat-lost reports a Node without a Ready condition',
  },
});
