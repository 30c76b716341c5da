import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-one-to-one', 'pass-same-address'],
  fail: {
    'fail-node-gone': [
      {
        on,
        message: 'stale',
        text: 'has etcd member cp-2 at 10.0.0.2 without a Node; the member still counts for the quorum',
        fix: "kubectl exec -n kube-system etcd-cp-1 -c etcd -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key member remove $( kubectl exec -n kube-system etcd-cp-1 -c etcd -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key member list | grep -F ', https://10.0.0.2:2380,' | cut -d, -f1 )",
      },
    ],
    'fail-never-started': [
      {
        on,
        message: 'stale',
        text: 'has etcd member (never started) at 10.0.0.3 without a Node; the member still counts for the quorum',
      },
    ],
  },
  notApplicable: ['na-managed', 'na-config-file'],
  inconclusive: ['inconclusive-not-recorded', 'inconclusive-not-ready'],
  healthyWithout: {
    'Pod spec.containers[].command[]': 'an etcd without these flags cannot be asked, and is skipped',
    'Pod metadata.**': 'a managed control plane has no Pods of etcd',
    'Document json.members[]': 'a member that is not in the list does not count',
  },
});
