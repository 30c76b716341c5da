import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';
import { renewLeaders, whileStopped } from '../restart-etcd.ts';
import { withoutEtcd } from '../without-etcd.ts';

const manifest = '/var/tmp/etcd.yaml';

async function edit(cluster: BrokenCluster, expression: string): Promise<void> {
  await whileStopped(cluster, ['etcd'], `sed -i ${expression} ${manifest}`);
  await renewLeaders(cluster);
}

export default defineScenario({
  title: 'etcd does not require client certificates',
  fails: {
    'etcd/tls-misconfigured': [{ on: 'Pod kube-system/etcd-<control-plane>', message: 'anyone' }],
  },
  mayFail: withoutEtcd,
  // The repaired cluster has to pass soon, so failures of liveness probes only count for 10 seconds.
  options: { 'workload/liveness-restarts': { window: '10s' } },
  // The components of the control plane lose their Leases while etcd restarts.
  within: 420,
  fault: cluster => edit(cluster, `-e '/ --client-cert-auth=/d' -e '/ --trusted-ca-file=/d'`),
  repair: async cluster => {
    await edit(
      cluster,
      `'s#^\\( *\\)- etcd$#&\\n\\1- --client-cert-auth=true\\n\\1- --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt#'`,
    );
    await cluster.onNode('control-plane', asNew('/etc/kubernetes/manifests/kube-apiserver.yaml'));
  },
});
