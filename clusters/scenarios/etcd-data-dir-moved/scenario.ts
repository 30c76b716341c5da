import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';
import { byFirstControlPlane } from '../by-first-control-plane.ts';
import { withoutOldRestarts } from '../old-restarts.ts';
import { withoutEtcd } from '../without-etcd.ts';

const manifest = '/etc/kubernetes/manifests/etcd.yaml';

export default defineScenario({
  title: 'One of three etcd members has a --data-dir that is not on a mounted volume',
  cluster: 'three-control-planes',
  fails: {
    'etcd/data-dir-mismatch': [{ on: 'Pod kube-system/etcd-<control-plane3>', message: 'elsewhere' }],
    'etcd/member-unhealthy': [{ on: 'Pod kube-system/etcd-<control-plane3>', message: 'notReady' }],
    'control-plane/component-not-ready': [
      { on: 'Pod kube-system/kube-apiserver-<control-plane3>', message: 'notReady' },
    ],
  },
  mayFail: withoutEtcd,
  options: withoutOldRestarts,
  healthy: byFirstControlPlane.lead,
  fault: ({ onNode }) =>
    onNode('control-plane3', `sed -i 's#--data-dir=.*#--data-dir=/var/lib/etcd-restored#' ${manifest}`),
  repair: async cluster => {
    await cluster.onNode(
      'control-plane3',
      `sed -i 's#--data-dir=.*#--data-dir=/var/lib/etcd#' ${manifest} && ${asNew('/etc/kubernetes/manifests/*.yaml')}`,
    );
    await byFirstControlPlane.leadBack(cluster);
  },
});
