import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const node = 'Node cp-1';
const server = 'Pod kube-system/kube-apiserver-cp-1';
const etcd = 'Pod kube-system/etcd-cp-1';

export default defineContract(check, {
  pass: ['pass-api-server-works', 'pass-both-run', 'pass-external-etcd'],
  fail: {
    'fail-node-stopped': [
      { on: node, message: 'nodeStopped', fix: 'docker start cp-1' },
      { on: 'Node cp-2', message: 'nodeStopped' },
    ],
    'fail-kubelet-fails': [
      {
        on: node,
        message: 'unitStopped',
        text: 'cannot start kube-apiserver: the systemd unit kubelet is activating: "command failed" err="failed to parse kubelet flag"',
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-runtime-stopped': [
      {
        on: node,
        message: 'unitStopped',
        text: 'cannot start etcd and kube-apiserver: the systemd unit containerd is inactive',
        fix: 'systemctl restart containerd',
      },
    ],
    'fail-unit-of-etcd': [
      {
        on: node,
        message: 'unitStopped',
        text: 'cannot start etcd: the systemd unit etcd is failed',
        fix: null,
        look: 'journalctl -u etcd -n 100 --no-pager',
      },
    ],
    'fail-certificates-expired': [
      {
        on: node,
        message: 'certificatesExpired',
        text: 'has certificates of the control plane that have expired: /etc/kubernetes/pki/etcd/server.crt (2025-12-31T12:00:00Z), /etc/kubernetes/pki/apiserver.crt (2025-12-31T12:00:00Z)',
        fix: 'cp -aT --backup=numbered /etc/kubernetes /root/etc-kubernetes && kubeadm certs renew all && mv -T /etc/kubernetes/manifests /etc/kubernetes/manifests.off && sleep 30 && mv -T /etc/kubernetes/manifests.off /etc/kubernetes/manifests',
      },
    ],
    'fail-manifests-gone': [
      {
        on: etcd,
        message: 'manifestMissing',
        fix: null,
        look: "find /etc /root /home /tmp /var/tmp -name 'etcd.yaml*'",
      },
      { on: server, message: 'manifestMissing', text: 'has no manifest in /etc/kubernetes/manifest' },
    ],
    'fail-manifest-broken': [
      {
        on: server,
        message: 'manifestBroken',
        fix: null,
        look: 'cat -n /etc/kubernetes/manifests/kube-apiserver.yaml',
      },
    ],
    'fail-unknown-flags': [
      {
        on: server,
        message: 'unknownFlag',
        fix: 'mv --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml.bak /root/',
      },
      {
        on: 'Pod kube-system/etcd-cp-2',
        message: 'unknownFlag',
        text: 'ends at its start, because etcd does not know the flag --snapshot-cnt',
      },
    ],
    'fail-file-missing': [
      {
        on: server,
        message: 'fileMissing',
        fix: null,
        look: 'tail -n 20 /var/log/pods/kube-system_kube-apiserver-*/*/*.log',
      },
    ],
    'fail-file-not-mounted': [{ on: server, message: 'fileNotMounted' }],
    'fail-beside-silent-kubelet': [{ on: etcd, message: 'frozen', fix: 'pkill -CONT -x etcd' }],
    'fail-frozen': [{ on: etcd, message: 'frozen' }],
    'fail-image-missing': [{ on: server, message: 'notStarted' }],
    'fail-ended': [{ on: server, message: 'ended' }],
    'fail-etcd-ended': [
      {
        on: etcd,
        message: 'ended',
        text: 'has ended, and its log says: failed to open database: invalid database',
        fix: null,
        look: 'tail -n 20 /var/log/pods/kube-system_etcd-*/*/*.log',
      },
    ],
    'fail-time-refused': [
      {
        on: 'Pod kube-system/etcd-cp-1',
        message: 'ended',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i '/^ *- .\\?--election-timeout=/d' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
    'fail-path-misspelt': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'fileMissing',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--client-ca-file=/etc/kubernetes/pki/ca\\.cr|--client-ca-file=/etc/kubernetes/pki/ca.crt|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-authority-expired': [{ on: 'Node cp-1', message: 'certificatesExpired', fix: null }],
  },
  inconclusive: [
    'inconclusive-no-machine',
    'inconclusive-not-root',
    'inconclusive-just-repaired',
    'inconclusive-other-node-silent',
  ],
  healthyWithout: {
    'Cluster outage': 'the API server works',
    'Node metadata.labels': 'a Node without the label of the control plane runs no API server',
    'Document json.machines[].(etcd.manifests[])': 'etcd runs on other machines',
    'Document json.machines[].hasEtcdData': 'etcd runs on other machines',
    'Document json.machines[].kube-apiserver.manifests[].pod.spec.**':
      'the API server does not use an etcd on its Node',
  },
});
