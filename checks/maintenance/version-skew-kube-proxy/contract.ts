import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'DaemonSet kube-system/kube-proxy';

export default defineContract(check, {
  pass: [
    'pass-equal',
    'pass-three-behind',
    'pass-vendor-build',
    'pass-two-behind-below-v1-25',
    'pass-three-behind-at-v1-25',
    'pass-sidecar-first',
  ],
  fail: {
    'fail-newer': [
      {
        on,
        message: 'newer',
        fix: 'kubectl set image daemonset/kube-proxy -n kube-system kube-proxy=registry.k8s.io/kube-proxy:v1.34.0',
        text: 'runs kube-proxy v1.35.0, which is newer than API server v1.34.0',
        evidence: ['kube-proxy: registry.k8s.io/kube-proxy:v1.35.0'],
      },
    ],
    'fail-newer-than-one-of-two': [
      { on, message: 'newer', text: 'runs kube-proxy v1.34.0, which is newer than API server v1.33.4' },
    ],
    'fail-four-behind': [
      {
        on,
        message: 'tooOld',
        text: 'runs kube-proxy v1.30.2, 4 minor versions behind API server v1.34.0; the supported version skew is 3',
      },
    ],
    'fail-three-behind-below-v1-25': [{ on, message: 'tooOld' }],
    'fail-stricter-limit': [{ on, message: 'tooOld' }],
  },
  notApplicable: ['na-other-daemonset', 'na-being-deleted', 'na-runs-nowhere'],
  inconclusive: ['inconclusive-tag-without-version', 'inconclusive-cluster-of-unknown-version'],
  healthyWithout: {
    'Pod metadata.labels': 'a Pod without the label is not an API server',
    'Pod metadata.labels.component': 'a Pod without the label is not an API server',
  },
  options: { 'fail-stricter-limit': { maxMinorBehind: 1 } },
});
