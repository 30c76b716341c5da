import { defineScenario } from 'kubefault/testing';
import { manifests, recover, serverPod } from '../api-server-outage.ts';
import { withoutOldRestarts } from '../old-restarts.ts';

const manifest = `${manifests}/etcd.yaml`;

export default defineScenario({
  title: 'The only etcd member refuses the value of a flag',
  cluster: 'one-node',
  allow: ['node-access'],
  fails: {
    'control-plane/static-pod-down': [{ on: 'Pod kube-system/etcd-<control-plane>', message: 'ended' }],
    'control-plane/api-server-down': [{ on: serverPod, message: 'noEtcd' }],
  },
  mayFail: {
    'control-plane/api-server-not-ready': 'the API server answers /readyz until its liveness probe ends it',
    'etcd/api-server-cannot-reach-etcd': 'the API server answers /readyz until its liveness probe ends it',
  },
  options: withoutOldRestarts,
  within: 420,
  fault: ({ onNode }) =>
    onNode('control-plane', `sed -i 's/^\\( *\\)- etcd$/&\\n\\1- --election-timeout=1/' ${manifest}`),
  repair: cluster => recover(cluster, `sed -i /--election-timeout=1$/d ${manifest}`),
});
