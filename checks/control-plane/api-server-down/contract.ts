import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const cluster = 'Cluster cluster';
const server = 'Pod kube-system/kube-apiserver-cp-1';

export default defineContract(check, {
  pass: ['pass-api-server-works'],
  fail: {
    'fail-not-running': [
      {
        on: cluster,
        message: 'notRunning',
        text: 'its API server does not answer, and does not run on Node cp-1, Node cp-2',
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-wrong-address': [
      {
        on: server,
        message: 'wrongEtcd',
        text: 'has --etcd-servers=https://127.0.0.1:2399, but etcd listens on https://127.0.0.1:2379,https://10.0.0.1:2379',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--etcd-servers=https://127\\.0\\.0\\.1:2399|--etcd-servers=https://127.0.0.1:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
      { on: 'Pod kube-system/kube-apiserver-cp-2', message: 'wrongEtcd' },
    ],
    'fail-etcd-down': [
      {
        on: server,
        message: 'noEtcd',
        text: 'cannot use etcd at https://127.0.0.1:2379: connection error: connection refused',
        fix: null,
        look: 'tail -n 20 /var/log/pods/kube-system_etcd-*/*/*.log',
      },
    ],
    'fail-external-etcd': [
      {
        on: server,
        message: 'noEtcd',
        fix: null,
        look: 'tail -n 20 /var/log/pods/kube-system_kube-apiserver-*/*/*.log',
      },
    ],
    'fail-balancer-stopped': [
      { on: cluster, message: 'balancerStopped', fix: 'docker restart lab-external-load-balancer' },
    ],
  },
  inconclusive: [
    'inconclusive-no-machine',
    'inconclusive-not-root',
    'inconclusive-one-runs',
    'inconclusive-manifest-just-changed',
  ],
  healthyWithout: { 'Cluster outage': 'the API server works' },
});
