import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-whole'],
  fail: {
    'fail-kubeadm': [
      {
        on: 'Node cp-1',
        message: 'broken',
        fix: 'kubectl --kubeconfig /etc/kubernetes/admin.conf exec pod/etcd-cp-1 -n kube-system -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key snapshot save /data/new-snapshot.db && mv --backup=numbered /var/lib/etcd/new-snapshot.db /var/backups/etcd/bad-new.db && mv --backup=numbered /var/backups/etcd/bad.db /var/backups/etcd/bad.db.broken',
      },
    ],
    'fail-broken': [
      {
        on,
        message: 'broken',
        text: 'has an etcd snapshot that cannot be restored: /var/backups/etcd/bad.db (100000 bytes) is truncated or corrupt',
      },
    ],
  },
  notApplicable: ['na-without-shell', 'na-no-snapshot', 'na-worker', 'na-not-allowed'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Node metadata.(labels.node-role.kubernetes.io/control-plane)': 'a worker runs no control plane component',
    'Document json.(snapshots[])': 'a Node without a broken snapshot has valid snapshots, or no snapshots',
  },
});
