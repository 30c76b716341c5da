import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ConfigMap kube-system/kubelet-config';

export default defineContract(check, {
  pass: ['pass-nothing-removed'],
  fail: {
    'fail-gates-of-kubelet': [
      {
        on,
        message: 'gate',
        text: 'sets the feature gate ComponentSLIs, with which the kubelet does not start from v1.35 on',
      },
      { on, message: 'gate' },
    ],
    'fail-old-kube-proxy': [{ on: 'DaemonSet kube-system/kube-proxy', message: 'skew' }],
    'fail-ceph-volume': [{ on: 'PersistentVolume data', message: 'volumeType' }],
    'fail-static-pod-with-secret': [{ on: 'Pod kube-system/vip-control-plane', message: 'staticPodReference' }],
    'fail-beta-api-enabled': [{ on: 'Pod kube-system/kube-apiserver-control-plane', message: 'runtimeConfig' }],
  },
  notApplicable: ['na-no-target'],
  inconclusive: ['inconclusive-beyond-the-table'],
  settings: {
    'pass-nothing-removed': { targetVersion: 'v1.35' },
    'fail-gates-of-kubelet': { targetVersion: 'v1.35' },
    'fail-old-kube-proxy': { targetVersion: 'v1.35' },
    'fail-ceph-volume': { targetVersion: 'v1.31' },
    'fail-static-pod-with-secret': { targetVersion: 'v1.34' },
    'fail-beta-api-enabled': { targetVersion: 'v1.37' },
    'inconclusive-beyond-the-table': { targetVersion: 'v1.99' },
  },
  healthyWithout: {
    'ConfigMap data.**': 'a ConfigMap without the file sets no feature gate',
    'PersistentVolume spec.rbd': 'a volume of another type is still mounted',
    'Pod spec.**': 'a Pod without the flag, the image or the reference is not affected',
    'Pod metadata.annotations.**': 'a Pod without the mirror annotation is not a static Pod',
  },
  noScenario: 'A run does not select this check. test/e2e/rehearsal.test.ts starts components of the target version.',
});
