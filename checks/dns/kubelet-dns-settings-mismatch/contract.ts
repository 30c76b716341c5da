import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: [
    'pass-agrees',
    'pass-local-cache',
    'pass-other-local-cache',
    'pass-dual-stack',
    'pass-domain-spelt-otherwise',
    'pass-zones-of-server-block',
    'pass-one-of-two-zones',
    'pass-no-corefile',
    'pass-other-dns-service',
    'pass-rke2',
    'pass-gke-cloud-dns',
  ],
  fail: {
    'fail-other-address-kubeadm': [
      {
        on: 'Node worker-1',
        message: 'otherServer',
        fix: 'cp --backup=numbered /var/lib/kubelet/config.yaml /root/ && sed -i \'/^clusterDNS:/,/^[a-zA-Z]/{/^ *- /d}; /^clusterDNS:/d; /^kind:/a clusterDNS: ["10.96.0.10"]\' /var/lib/kubelet/config.yaml && systemctl restart kubelet',
      },
    ],
    'fail-other-domain-kubeadm': [
      {
        on: 'Node worker-1',
        message: 'otherDomain',
        fix: "cp --backup=numbered /var/lib/kubelet/config.yaml /root/ && sed -i '/^clusterDomain:/d; /^kind:/a clusterDomain: cluster.local' /var/lib/kubelet/config.yaml && systemctl restart kubelet",
      },
    ],
    'fail-other-address': [
      {
        on,
        message: 'otherServer',
        text: 'gives its Pods the nameserver 10.96.0.99 (clusterDNS), but cluster DNS is at 10.96.0.10',
      },
    ],
    'fail-second-address': [
      {
        on,
        message: 'otherServer',
        text: 'gives its Pods the nameserver 8.8.8.8 (clusterDNS), but cluster DNS is at 10.96.0.10',
      },
    ],
    'fail-no-address': [
      {
        on,
        message: 'noServer',
        text: 'has an empty clusterDNS in its kubelet configuration, but cluster DNS is at 10.96.0.10',
      },
    ],
    'fail-other-domain': [
      {
        on,
        message: 'otherDomain',
        text: 'gives its Pods the domain corp.internal (clusterDomain), but cluster DNS serves cluster.local',
      },
    ],
    'fail-no-domain': [
      {
        on,
        message: 'otherDomain',
        text: 'gives its Pods the domain (none) (clusterDomain), but cluster DNS serves cluster.local',
      },
    ],
    'fail-domain-of-corefile-changed': [
      { on, message: 'otherDomain' },
      { on: 'Service kube-system/kube-dns', message: 'everyNode' },
    ],
    'fail-service-made-anew': [
      {
        on,
        message: 'otherServer',
        evidence: ['clusterDNS: 10.96.0.10; clusterDomain: cluster.local', 'Pods on this Node that use cluster DNS: 2'],
      },
      { on: 'Node worker-2', message: 'otherServer' },
      {
        on: 'Service kube-system/kube-dns',
        message: 'everyNode',
        text: 'does not match the clusterDNS and clusterDomain of any Ready Node (2 Nodes)',
      },
    ],
    'fail-other-node-unread': [{ on, message: 'otherServer' }],
    'fail-kubelet-dns-address-wrong': [{ on: 'Node kind-worker', message: 'otherServer' }],
    'fail-address-with-port': [{ on, message: 'otherServer' }],
  },
  notApplicable: ['na-not-ready', 'na-eks-auto-mode', 'na-virtual'],
  inconclusive: [
    'inconclusive-node-alone',
    'inconclusive-not-recorded',
    'inconclusive-no-service',
    'inconclusive-headless',
    'inconclusive-no-corefile',
    'inconclusive-no-zone',
  ],
  options: { 'pass-other-local-cache': { localCacheAddresses: ['169.254.2.53'] } },
  settings: {
    'pass-other-dns-service': {
      dns: {
        namespace: 'openshift-dns',
        service: 'dns-default',
        labels: { 'dns.operator.openshift.io/daemonset-dns': 'default' },
      },
    },
  },
  healthyWithout: {
    'Document json.kubeletconfig.clusterDNS[]': 'without the wrong nameserver, only the right nameserver is left',
  },
});
