import { defineScenario } from 'kubefault/testing';
import { asNew } from '../as-new.ts';
import { withoutOldRestarts } from '../old-restarts.ts';
import { renewLeaders, whileStopped } from '../restart-etcd.ts';

/** Copies the data of etcd into a new folder, and lets the volume lead to this folder. */
const useCopy = `
old=$(sed -n 's#^ *path: \\(/var/lib/etcd.*\\)#\\1#p' /var/tmp/etcd.yaml)
new=/var/lib/etcd-$(date +%s)
cp -a "$old" "$new"
sed -i "s#^\\( *path: \\)/var/lib/etcd.*#\\1$new#" /var/tmp/etcd.yaml
`;

export default defineScenario({
  title: 'etcd has started with a restored folder, and the API server was not restarted',
  fails: {
    'maintenance/stale-components-after-restore': [
      { on: 'Pod kube-system/kube-apiserver-<control-plane>', message: 'stale' },
    ],
  },
  allow: ['history'],
  // The scenario restarts these components several times. Their liveness probes fail until etcd answers again.
  options: {
    'control-plane/leader-flapping': { maxTransitions: 100 },
    ...withoutOldRestarts,
  },
  within: 420,
  fault: async cluster => {
    await whileStopped(cluster, ['etcd'], useCopy);
    await renewLeaders(cluster);
  },
  repair: async cluster => {
    await cluster.onNode('control-plane', asNew('/etc/kubernetes/manifests/kube-apiserver.yaml'));
    await cluster.eventually('a ready API server', () => cluster.kubectl(['get', '--raw', '/readyz']));
    await renewLeaders(cluster);
  },
});
