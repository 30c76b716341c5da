import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-no-event', 'pass-container-limit', 'pass-before-the-window', 'pass-other-node', 'pass-old-kernel'],
  fail: {
    'fail-kubelet-reports': [
      {
        on,
        message: 'killed',
        text: 'ran out of memory (SystemOOM), and the OOM killer killed java',
        fix: null,
        look: 'kubectl describe node/worker-1',
      },
    ],
    'fail-detector-reports': [
      { on, message: 'killed', text: 'ran out of memory (SystemOOM), and the OOM killer killed java' },
    ],
    'fail-agent-killed': [
      {
        on,
        message: 'killedAgent',
        text: 'ran out of memory (SystemOOM), and the OOM killer killed containerd, which the Node needs',
        evidence: [
          '2026-01-01T11:30:00Z System OOM encountered, victim process: java, pid: 4711',
          '2026-01-01T11:40:00Z System OOM encountered, victim process: containerd, pid: 812',
        ],
      },
    ],
    'fail-every-known-agent': [
      {
        on,
        message: 'killedAgent',
        text: 'ran out of memory (SystemOOM), and the OOM killer killed kubelet, crio, dockerd, k3s-agent, rke2, kube-proxy, calico-node, which the Node needs',
      },
      {
        on: 'Node worker-2',
        message: 'killedAgent',
        text: 'ran out of memory (SystemOOM), and the OOM killer killed cilium-agent, flanneld, kindnetd, ovnkube, antrea-agent, aws-k8s-agent, which the Node needs',
      },
    ],
  },
  notApplicable: ['na-being-deleted'],
  healthyWithout: {
    'Event (involvedObject.kind)': 'the event is not about a Node',
    'Event involvedObject.name': 'the event is not about a Node',
    'Event reason': 'only the reason shows that memory ran out',
  },
});
