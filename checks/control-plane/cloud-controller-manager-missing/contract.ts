import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: [
    'pass-kind',
    'pass-cluster-alone',
    'pass-lease-fresh',
    'pass-pod-ready',
    'pass-in-another-namespace',
    'pass-other-names',
  ],
  fail: {
    'fail-every-worker-waits': [
      {
        on,
        message: 'everyWorkerWaits',
        text: 'has no active cloud-controller-manager, so no worker Node accepts Pods (1 Node with the taint node.cloudprovider.kubernetes.io/uninitialized): no Lease or Pod has its name',
        evidence: ['Node worker-1 is tainted, providerID (none)'],
      },
    ],
    'fail-one-node-waits': [{ on, message: 'missing' }],
    'fail-flag-alone': [
      {
        on,
        message: 'missing',
        text: 'has a kube-controller-manager with --cloud-provider=external, but no active cloud-controller-manager: no Lease or Pod has its name',
      },
    ],
    'fail-its-pod-is-pending': [
      {
        on,
        message: 'everyWorkerWaits',
        text: 'has no active cloud-controller-manager, so no worker Node accepts Pods (2 Nodes with the taint node.cloudprovider.kubernetes.io/uninitialized): Pod kube-system/lab-cloud-controller-manager-1 is Pending, Ready False',
        fix: null,
        look: 'kubectl describe pod/lab-cloud-controller-manager-1 -n kube-system',
      },
    ],
    'fail-its-workload-has-no-pod': [
      {
        on,
        message: 'everyWorkerWaits',
        text: 'has no active cloud-controller-manager, so no worker Node accepts Pods (1 Node with the taint node.cloudprovider.kubernetes.io/uninitialized): DaemonSet kube-system/lab-cloud-controller-manager has no Pod',
      },
    ],
    'fail-lease-stale': [
      {
        on,
        message: 'missing',
        text: 'has 1 Node with the taint node.cloudprovider.kubernetes.io/uninitialized, but no active cloud-controller-manager: Lease kube-system/cloud-controller-manager was last renewed at 2026-01-01T11:40:00.000000Z',
      },
    ],
    'fail-lease-without-holder': [{ on, message: 'missing' }],
    'fail-other-lease-fresh': [{ on, message: 'missing' }],
    'fail-one-age-unknown': [{ on, message: 'everyWorkerWaits' }],
    'fail-cloud-controller-missing': [{ on: 'Cluster cluster', message: 'missing' }],
  },
  inconclusive: [
    'inconclusive-joined-just-now',
    'inconclusive-ended-just-now',
    'inconclusive-between-two-crashes',
    'inconclusive-age-not-known',
    'inconclusive-command-line-unknown',
    'inconclusive-lease-released',
  ],
  options: { 'pass-other-names': { names: ['lab-ccm', 'cloud-controller-manager'] } },
  healthyWithout: {
    'Node spec.(taints[])': 'a Node without the taint is initialized',
    'Node spec.taints[].key': 'a taint without the key is another taint',
    'Pod metadata.annotations': 'a Pod without the mirror annotation is not a static Pod',
    'Pod metadata.annotations.kubernetes.io/config.mirror': 'a Pod without the mirror annotation is not a static Pod',
    'Pod spec.containers[].command[]': 'without the flag no component needs a cloud provider',
  },
});
