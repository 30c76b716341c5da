import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const node = 'Node cp-1';
const server = 'Pod kube-system/kube-apiserver-cp-1';
const etcd = 'Pod kube-system/etcd-cp-1';

export default defineContract(check, {
  pass: ['pass-api-server-works', 'pass-both-run', 'pass-external-etcd'],
  fail: {
    'fail-node-stopped': [
      { on: node, message: 'nodeStopped' },
      { on: 'Node cp-2', message: 'nodeStopped' },
    ],
    'fail-kubelet-fails': [
      {
        on: node,
        message: 'unitStopped',
        text: 'cannot start kube-apiserver: the systemd unit kubelet is activating: "command failed" err="failed to parse kubelet flag"',
      },
    ],
    'fail-runtime-stopped': [
      {
        on: node,
        message: 'unitStopped',
        text: 'cannot start etcd and kube-apiserver: the systemd unit containerd is inactive',
      },
    ],
    'fail-unit-of-etcd': [
      { on: node, message: 'unitStopped', text: 'cannot start etcd: the systemd unit etcd is failed' },
    ],
    'fail-certificates-expired': [
      {
        on: node,
        message: 'certificatesExpired',
        text: 'has certificates of the control plane that have expired: /etc/kubernetes/pki/etcd/server.crt (2025-12-31T12:00:00Z), /etc/kubernetes/pki/apiserver.crt (2025-12-31T12:00:00Z)',
      },
    ],
    'fail-manifests-gone': [
      { on: etcd, message: 'manifestMissing' },
      { on: server, message: 'manifestMissing', text: 'has no manifest in /etc/kubernetes/manifest' },
    ],
    'fail-manifest-broken': [{ on: server, message: 'manifestBroken' }],
    'fail-unknown-flags': [
      { on: server, message: 'unknownFlag' },
      {
        on: 'Pod kube-system/etcd-cp-2',
        message: 'unknownFlag',
        text: 'ends at its start, because etcd does not know the flag --snapshot-cnt',
      },
    ],
    'fail-file-missing': [{ on: server, message: 'fileMissing' }],
    'fail-file-not-mounted': [{ on: server, message: 'fileNotMounted' }],
    'fail-beside-silent-kubelet': [{ on: etcd, message: 'frozen' }],
    'fail-frozen': [{ on: etcd, message: 'frozen' }],
    'fail-image-missing': [{ on: server, message: 'notStarted' }],
    'fail-ended': [{ on: server, message: 'ended' }],
    'fail-etcd-ended': [
      { on: etcd, message: 'ended', text: 'has ended, and its log says: failed to open database: invalid database' },
    ],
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
