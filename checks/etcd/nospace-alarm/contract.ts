import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-space', 'pass-other-alarm'],
  fail: {
    'fail-alarm': [
      { on, message: 'alarm', text: 'is read-only, because etcd has a NOSPACE alarm: 2Gi of 2Gi are used', fix: null },
    ],
    'fail-alarm-with-revision': [
      {
        on: 'Cluster cluster',
        message: 'alarm',
        fix: 'kubectl exec -n kube-system etcd-cp-1 -c etcd -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key compact --physical --command-timeout=5m 4711 ; kubectl exec -n kube-system etcd-cp-1 -c etcd -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key defrag --cluster --command-timeout=5m && kubectl exec -n kube-system etcd-cp-1 -c etcd -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key alarm disarm',
      },
    ],
  },
  notApplicable: ['na-managed', 'na-config-file'],
  inconclusive: ['inconclusive-not-recorded', 'inconclusive-not-ready', 'inconclusive-member-silent'],
  healthyWithout: {
    'Pod spec.containers[].command[]': 'an etcd without these flags cannot be asked, and is skipped',
    'Pod metadata.**': 'a managed control plane has no Pods of etcd',
    'Document json[].Status.(errors[])': 'a member without an alarm lists no errors',
  },
});
