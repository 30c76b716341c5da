import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';
const daemonSet = 'DaemonSet kube-system/kube-proxy';

export default defineContract(check, {
  pass: ['pass-running', 'pass-static-pods', 'pass-old-one-leaves'],
  fail: {
    'fail-daemon-set-of-kubeadm-deleted': [
      {
        on: 'DaemonSet kube-system/kube-proxy',
        message: 'absent',
        fix: 'kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config kube-proxy -n kube-system -o \'go-template={{(index .items 0).data.ClusterConfiguration}}{{"\\n---\\n"}}{{index (index .items 1).data "config.conf"}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase addon kube-proxy --config /dev/stdin',
      },
    ],
    'fail-crash-looping': [
      {
        on,
        message: 'notRunning',
        fix: null,
        look: 'kubectl describe pod/kube-proxy-1 -n kube-system',
        text: 'has no Ready kube-proxy: container kube-proxy is in CrashLoopBackOff after 7 restarts',
        evidence: [
          'DaemonSet kube-proxy: 2 desired, 1 current, 1 ready',
          'log of kube-proxy: 2026-01-01T11:58:00Z E0101 11:58:00.000000 1 run.go:72] "command failed" err="failed validate"',
        ],
      },
    ],
    'fail-between-two-crashes': [
      { on, message: 'notRunning', text: 'has no Ready kube-proxy: the Pod keeps crashing' },
    ],
    'fail-none-ready': [
      { on, message: 'noneRunning' },
      {
        on: 'Node worker-2',
        message: 'noneRunning',
        text: 'has no Ready kube-proxy, and neither has any other Node: container kube-proxy is in CrashLoopBackOff after 7 restarts',
      },
    ],
    'fail-left-out-by-its-node-selector': [
      {
        on: 'Node worker-2',
        message: 'notRunning',
        text: 'has no Ready kube-proxy: the DaemonSet excludes this Node',
      },
    ],
    'fail-daemon-set-missing': [
      {
        on: daemonSet,
        message: 'absent',
        fix: null,
        text: 'does not exist, and neither static kube-proxy Pods nor a known kube-proxy replacement were found',
      },
    ],
    'fail-deleted-and-rules-still-work': [{ on: daemonSet, message: 'absent' }],
    'fail-cilium-beside-kube-proxy': [{ on: daemonSet, message: 'absent' }],
    'fail-calico-without-ebpf': [{ on: daemonSet, message: 'absent' }],
    'fail-router-without-services': [{ on: daemonSet, message: 'absent' }],
    'fail-not-replaced-says-the-option': [{ on: daemonSet, message: 'absent' }],
    'fail-static-pod-not-ready': [{ on, message: 'notRunning' }],
    'fail-kube-proxy-mode-typo': [{ on: 'Node kind-worker2', message: 'notRunning' }],
    'fail-not-ready-after-grace': [{ on, message: 'noneRunning' }],
    'fail-dns-ready-and-not-replaced': [{ on: daemonSet, message: 'absent' }],
    'fail-dns-proves-nothing': [{ on: daemonSet, message: 'absent' }],
  },
  notApplicable: [
    'na-cilium',
    'na-cilium-strict',
    'na-cilium-while-kube-proxy-goes',
    'na-calico-ebpf',
    'na-ovn',
    'na-openshift-sdn',
    'na-unknown-replacement',
    'na-dataplane-v2',
    'na-kube-router',
    'na-kube-router-by-default',
    'na-replaced-says-the-option',
    'na-k3s',
    'na-microk8s',
    'na-windows',
    'na-virtual',
    'na-node-not-ready',
    'na-no-node',
    'na-removed-by-autoscaler',
  ],
  inconclusive: [
    'inconclusive-no-pod-bound',
    'inconclusive-one-node-alone',
    'inconclusive-not-ready-for-a-minute',
    'inconclusive-exporter-of-that-name',
    'inconclusive-not-ready-on-excluded-node',
    'inconclusive-odd-ready-status',
    'inconclusive-static-pod-missing',
  ],
  options: {
    'fail-not-replaced-says-the-option': { replacement: 'no' },
    'na-replaced-says-the-option': { replacement: 'yes' },
    'fail-dns-ready-and-not-replaced': { replacement: 'no' },
  },
  healthyWithout: {
    'Pod status.(containerStatuses[].lastState.terminated)': 'a Ready Pod without a recorded crash is healthy',
    'Node (status.conditions[].type)': 'node/heartbeat-lost reports a Node without a Ready condition',
    'DaemonSet spec.template.spec.(containers[].args[])': 'kube-router replaces kube-proxy by default',
    'Pod spec.hostNetwork': 'a Ready DNS Pod without hostNetwork proves that Services work',
  },
});
