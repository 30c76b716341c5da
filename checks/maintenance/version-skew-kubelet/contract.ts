import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: [
    'pass-equal',
    'pass-three-behind',
    'pass-two-behind-below-v1-25',
    'pass-newer-patch',
    'pass-k3s',
    'pass-one-behind-at-a-lower-limit',
    'pass-single-server-by-digest',
    'pass-finished-server',
    'pass-three-behind-at-v1-25',
    'pass-below-limit',
  ],
  fail: {
    'fail-newer': [{ on, message: 'newer', text: 'runs kubelet v1.35.0, which is newer than API server v1.34.0' }],
    'fail-newer-than-one-of-two': [
      {
        on,
        message: 'newer',
        text: 'runs kubelet v1.34.1, which is newer than API server v1.33.4',
        evidence: ['kube-apiserver-cp-1 runs v1.34.0', 'kube-apiserver-cp-2 runs v1.33.4'],
      },
    ],
    'fail-four-behind': [
      {
        on,
        message: 'tooOld',
        text: 'runs kubelet v1.30.9, 4 minor versions behind API server v1.34.0; the supported version skew is 3',
      },
    ],
    'fail-behind-the-newest-of-two': [
      {
        on,
        message: 'tooOld',
        text: 'runs kubelet v1.30.0, 4 minor versions behind API server v1.34.0; the supported version skew is 3',
      },
    ],
    'fail-three-behind-below-v1-25': [
      {
        on,
        message: 'tooOld',
        text: 'runs kubelet v1.24.17, 3 minor versions behind API server v1.27.1; the supported version skew is 2',
      },
    ],
    'fail-vendor-suffix': [{ on, message: 'tooOld' }],
    'fail-at-limit': [
      {
        on,
        message: 'atLimit',
        text: 'runs kubelet v1.31.0, 3 minor versions behind API server v1.34.0; the next control plane upgrade would exceed the supported version skew',
      },
    ],
    'fail-stricter-limit': [{ on, message: 'tooOld' }],
    'fail-kubelet-left-behind': [{ on: 'Node kind-worker', message: 'tooOld' }],
    'fail-fargate': [
      {
        on: 'Node fargate-ip-10-0-1-23.eu-west-1.compute.internal',
        message: 'tooOld',
        text: 'runs kubelet v1.30.8, 4 minor versions behind API server v1.34.1; the supported version skew is 3',
      },
    ],
  },
  notApplicable: ['na-virtual-node', 'na-being-deleted'],
  inconclusive: [
    'inconclusive-no-version',
    'inconclusive-unknown-version',
    'inconclusive-cluster-of-unknown-version',
    'inconclusive-one-of-two-servers-by-digest',
  ],
  healthyWithout: {
    'Pod metadata.labels': 'a Pod without the label is not an API server',
    'Pod metadata.labels.component': 'a Pod without the label is not an API server',
  },
  options: {
    'pass-below-limit': { failAtLimit: true },
    'fail-at-limit': { failAtLimit: true },
    'fail-stricter-limit': { maxMinorBehind: 1 },
    'pass-one-behind-at-a-lower-limit': { maxMinorBehind: 1 },
  },
});
