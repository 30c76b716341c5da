import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const manager = 'Pod kube-system/kube-controller-manager-cp-1';
const server = 'Pod kube-system/kube-apiserver-cp-1';
const gone = { message: 'gone' } as const;

export default defineContract(check, {
  pass: [
    'pass-current',
    'pass-still-there',
    'pass-of-another-component',
    'pass-longer-name',
    'pass-value-like-a-flag',
    'pass-locked-gate',
    'pass-no-version-and-nothing-removed',
    'pass-sidecar-with-such-a-flag',
    'pass-flag-of-the-starter',
    'pass-upgrade-before-the-removal',
  ],
  fail: {
    'fail-eviction-timeout': [
      {
        on: manager,
        ...gone,
        text: 'sets flag --pod-eviction-timeout, which kube-controller-manager v1.34 no longer supports',
        evidence: ['kubeadm-config names flag --pod-eviction-timeout too: an upgrade would restore it'],
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-controller-manager.yaml /root/ && sed -i '/^ *- .\\?--pod-eviction-timeout=/d' /etc/kubernetes/manifests/kube-controller-manager.yaml",
      },
    ],
    'fail-flag-alone': [{ on: manager, ...gone, fix: null }],
    'fail-underscores-in-a-script': [
      { on: server, ...gone, text: 'sets flag --insecure-port, which kube-apiserver v1.34 no longer supports' },
    ],
    'fail-log-flags': [
      {
        on: 'Pod kube-system/kube-scheduler-cp-1',
        ...gone,
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-scheduler.yaml /root/ && sed -i '/^ *- .\\?--log-dir=/d; /^ *- .\\?--logtostderr=/d' /etc/kubernetes/manifests/kube-scheduler.yaml",
      },
      { on: 'Pod kube-system/kube-scheduler-cp-1', ...gone },
    ],
    'fail-feature-gate': [
      {
        on: server,
        ...gone,
        text: 'sets feature gate EphemeralContainers, which kube-apiserver v1.34 no longer supports',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--feature-gates=RotateKubeletServerCertificate=true,EphemeralContainers=true|--feature-gates=RotateKubeletServerCertificate=true|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-feature-gate-gone-since-1-29': [
      {
        on: server,
        ...gone,
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--feature-gates=RotateKubeletServerCertificate=true,SeccompDefault=true|--feature-gates=RotateKubeletServerCertificate=true|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-gate-in-second-flag': [{ on: server, ...gone }],
    'fail-admission-plugin': [
      {
        on: server,
        ...gone,
        text: 'sets admission plugin PodSecurityPolicy, which kube-apiserver v1.34 no longer supports',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--enable-admission-plugins=NodeRestriction,PodSecurityPolicy|--enable-admission-plugins=NodeRestriction|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-plugin-disabled': [{ on: server, ...gone }],
    'fail-upgrade-planned': [
      {
        on: server,
        message: 'willBeGone',
        text: 'sets flag --cloud-provider, which kube-apiserver will no longer support in v1.33',
      },
    ],
    'fail-target-and-no-tag': [{ on: manager, message: 'willBeGone' }],
    'fail-own-row': [
      {
        on: server,
        ...gone,
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i '/^ *- .\\?--goaway-chance=/d' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-without-label': [{ on: manager, ...gone }],
    'fail-beside-a-sidecar': [{ on: manager, ...gone }],
    'fail-removed-flag': [{ on: 'Pod kube-system/kube-controller-manager-kind-control-plane', message: 'gone' }],
    'fail-admission-control': [
      {
        on: server,
        ...gone,
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--admission-control=NodeRestriction,SecurityContextDeny|--admission-control=NodeRestriction|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-flag-renamed': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'gone',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i '/^ *- .\\?--service-account-api-audiences=/d; s|^\\( *\\)- kube-apiserver$|&\\n\\1- --api-audiences=api,vault|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
  },
  notApplicable: ['na-etcd', 'na-cloud-controller-manager', 'na-no-static-pod'],
  inconclusive: ['inconclusive-no-version', 'inconclusive-no-command-line'],
  options: {
    'pass-value-like-a-flag': { table: ['kube-controller-manager gate leader-elect 30'] },
    'fail-own-row': { table: ['kube-apiserver flag goaway-chance 34'] },
  },
  settings: {
    'fail-upgrade-planned': { targetVersion: 'v1.33.0' },
    'fail-target-and-no-tag': { targetVersion: 'v1.34.0' },
    'pass-upgrade-before-the-removal': { targetVersion: 'v1.32.0' },
  },
  healthyWithout: {
    'Pod metadata.annotations': 'a Pod without the mirror annotation is not a static Pod',
    'Pod metadata.annotations.kubernetes.io/config.mirror': 'a Pod without the mirror annotation is not a static Pod',
    'Pod spec.containers[].command[]': 'without the flag nothing is wrong',
    'Pod spec.containers[].args[]': 'without the flag nothing is wrong',
  },
});
