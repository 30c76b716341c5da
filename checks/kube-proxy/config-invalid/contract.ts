import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ConfigMap kube-system/kube-proxy';

export default defineContract(check, {
  pass: [
    'pass-ranges-of-another-mode',
    'pass-kubeadm',
    'pass-unset-and-unknown-fields',
    'pass-dual-stack',
    'pass-address-without-port',
    'pass-renamed-by-items',
    'pass-nftables',
    'pass-nftables-behind-gate',
    'pass-other-mode-allowed',
    'pass-repeated-key',
    'pass-ca-on-another-volume',
    'pass-sidecar-and-none-ready',
    'pass-kubeconfig-on-host-path',
    'pass-relative-ca-file',
    'pass-flags-and-kubeconfig',
  ],
  fail: {
    'fail-config-map-of-kubeadm-deleted': [
      {
        on: 'ConfigMap kube-system/kube-proxy',
        message: 'missing',
        fix: 'kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase addon kube-proxy --config /dev/stdin',
      },
    ],
    'fail-flag-names-no-kubeconfig': [{ on: 'ConfigMap kube-system/kube-proxy', message: 'fileMissing' }],
    'fail-eks-mode-typo': [
      {
        on: 'ConfigMap kube-system/kube-proxy-config',
        message: 'unknownMode',
        fix: "kubectl get configmap/kube-proxy-config -n kube-system -o json | sed 's|mode: iptable|mode: iptables|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
      },
    ],
    'fail-mode': [
      {
        on,
        message: 'unknownMode',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|mode: bogus|mode: '<VALUE>'|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
        text: 'config.conf sets mode to bogus, which is not one of iptables, ipvs, nftables, kernelspace',
      },
    ],
    'fail-mode-and-none-ready': [
      { on, message: 'unknownMode' },
      { on, message: 'noneReady', text: 'breaks kube-proxy: none of the 3 kube-proxy Pods is Ready' },
    ],
    'fail-userspace': [{ on, message: 'unknownMode' }],
    'fail-userspace-allowed': [
      {
        on,
        message: 'unavailableMode',
        text: 'config.conf sets mode to userspace, which only kube-proxy v1.25 or older supports',
      },
    ],
    'fail-nftables-too-early': [
      {
        on,
        message: 'unavailableMode',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|mode: nftables|mode: '<VALUE>'|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
        text: 'config.conf sets mode to nftables, which only kube-proxy v1.31 or newer supports',
      },
    ],
    'fail-nftables-too-early-for-cluster': [{ on, message: 'unavailableMode' }],
    'fail-addresses': [
      {
        on,
        message: 'invalidAddress',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|bindAddress: 0\\.0\\.0\\.0\\.0|bindAddress: '<VALUE>'|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
        text: 'config.conf sets bindAddress to 0.0.0.0.0, which is not a valid IP address',
      },
      {
        on,
        message: 'invalidAddress',
        text: 'config.conf sets healthzBindAddress to 0.0.0.0:99999, which is not a valid IP address with a port',
      },
      {
        on,
        message: 'invalidAddress',
        text: 'config.conf sets metricsBindAddress to localhost:10249, which is not a valid IP address with a port',
      },
      {
        on,
        message: 'invalidAddress',
        text: 'config.conf sets clusterCIDR to 10.244.0.0/16;fd00::/48, which is not a valid list of CIDRs',
      },
    ],
    'fail-types': [
      {
        on,
        message: 'wrongType',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|  maxPerCore: '\\''32768'\\''|  maxPerCore: 32768|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
        text: 'config.conf sets ipvs.strictARP to "true", which is not a valid boolean',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets iptables.syncPeriod to 30, which is not a valid duration such as "30s"',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets conntrack.maxPerCore to "32768", which is not a valid whole number',
      },
    ],
    'fail-ranges': [
      {
        on,
        message: 'unavailableMode',
        text: 'config.conf sets featureGates.CloudDualStackNodeIPs to true, which only kube-proxy before v1.32 supports',
      },
      {
        on,
        message: 'wrongType',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|  min: -1|  min: '<VALUE>'|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
        text: 'config.conf sets iptables.masqueradeBit to 32, which is not a valid number from 0 to 31',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets oomScoreAdj to -1001, which is not a valid number from -1000 to 1000',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets conntrack.min to -1, which is not a valid number of 0 or more',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets iptables.syncPeriod to "-30s", which is not a valid duration of 0 or more',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets nodePortAddresses to ["10.0.0.1"], which is not a valid list of CIDRs',
      },
      {
        on,
        message: 'wrongType',
        text: 'config.conf sets detectLocalMode to "ClusterCidr", which is not a valid value of ClusterCIDR, NodeCIDR, BridgeInterface, InterfaceNamePrefix',
      },
    ],
    'fail-kernelspace-on-linux': [
      {
        on,
        message: 'unavailableMode',
        text: 'config.conf sets mode to kernelspace, which only kube-proxy on Windows supports',
      },
    ],
    'fail-config-map-missing': [{ on, message: 'missing', text: 'does not exist, but DaemonSet kube-proxy needs it' }],
    'fail-other-config-map-missing': [{ on: 'ConfigMap kube-system/kube-proxy-v2', message: 'missing' }],
    'fail-optional-config-map-missing': [{ on, message: 'fileMissing' }],
    'fail-no-config': [{ on, message: 'fileMissing' }],
    'fail-flag-names-another-file': [
      {
        on,
        message: 'fileMissing',
        text: 'has no key for the file /var/lib/kube-proxy/kube-proxy.yaml, which --config refers to',
      },
    ],
    'fail-flag-as-two-words': [{ on, message: 'fileMissing' }],
    'fail-key-left-out-by-items': [{ on, message: 'fileMissing' }],
    'fail-sub-path': [{ on, message: 'fileMissing' }],
    'fail-not-yaml': [
      { on, message: 'notYaml', text: 'config.conf is not valid YAML: block as implicit key in line 9' },
    ],
    'fail-kubeconfig-in-place-of-config': [
      { on, message: 'wrongKind', fix: null, text: 'config.conf has kind Config instead of KubeProxyConfiguration' },
      { on, message: 'wrongKind' },
    ],
    'fail-only-mode': [
      { on, message: 'wrongKind' },
      { on, message: 'wrongKind', text: 'config.conf has kind (none) instead of KubeProxyConfiguration' },
      { on, message: 'unknownMode' },
    ],
    'fail-empty-config': [
      { on, message: 'wrongKind' },
      { on, message: 'wrongKind' },
    ],
    'fail-no-kubeconfig': [
      {
        on,
        message: 'fileMissing',
        text: 'has no key for the file /var/lib/kube-proxy/kubeconfig.conf, which clientConnection.kubeconfig refers to',
      },
    ],
    'fail-kubeconfig-not-yaml': [{ on, message: 'notYaml' }],
    'fail-no-server': [{ on, message: 'noServer', text: 'kubeconfig.conf has no server for its current context' }],
    'fail-context-unknown': [{ on, message: 'noServer' }],
    'fail-ca-file-outside': [
      {
        on,
        message: 'fileOutside',
        text: 'kubeconfig.conf sets certificate-authority to /etc/kubernetes/pki/ca.crt, which no volume of kube-proxy provides',
      },
    ],
    'fail-relative-ca-file': [{ on, message: 'fileOutside' }],
    'fail-empty-server': [{ on, message: 'noServer' }],
    'fail-user-files-outside': [
      { on, message: 'fileOutside' },
      { on, message: 'fileOutside' },
      { on, message: 'fileOutside' },
    ],
  },
  notApplicable: [
    'na-other-key',
    'na-config-map-alone',
    'na-flags-only',
    'na-config-on-host-path',
    'na-other-config-map',
  ],
  inconclusive: [
    'inconclusive-nftables-of-unknown-version',
    'inconclusive-no-flag',
    'inconclusive-no-volume',
    'inconclusive-aliases',
    'inconclusive-no-container',
    'inconclusive-no-image',
    'inconclusive-userspace-of-unknown-version',
  ],
  options: {
    'pass-other-mode-allowed': { allowedModes: ['', 'userspace'] },
    'fail-userspace-allowed': { allowedModes: ['', 'iptables', 'userspace'] },
    'inconclusive-userspace-of-unknown-version': { allowedModes: ['', 'userspace'] },
  },
  healthyWithout: {
    'DaemonSet spec.template.spec.volumes[].configMap.items': 'without items, every key is a file',
    'DaemonSet spec.template.spec.volumes[].configMap.items[]': 'with an empty list of items, every key is a file',
  },
});
