import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { renewLeaders, whileStopped } from '../restart-etcd.ts';

/** An earlier scenario on the same cluster may have moved the data of etcd. */
const data = `"$(sed -n 's#^ *path: \\(/var/lib/etcd.*\\)#\\1#p' /var/tmp/etcd.yaml)/member"`;
const copy = '/var/tmp/etcd-member';

/** Creates and deletes ConfigMaps. Each change gives etcd a new revision. */
async function addRevisions({ kubectl }: BrokenCluster, count: number): Promise<void> {
  const inDefault = ['--namespace', 'default'];
  const items = Array.from({ length: count / 2 }, (_, i) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `revision-${i}`, labels: { lab: 'revisions' } },
  }));
  await kubectl([...inDefault, 'create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await kubectl([...inDefault, 'delete', 'configmaps', '-l', 'lab=revisions', '--wait=false']);
}

export default defineScenario({
  title: 'The data of etcd was replaced by an older copy, so revisions repeat',
  fails: { 'maintenance/etcd-revision-regression': [{ on: 'Cluster cluster', message: 'wentBack' }] },
  allow: ['history'],
  // The scenario restarts these components several times. Their liveness probes fail until etcd answers again.
  options: {
    'control-plane/leader-flapping': { maxTransitions: 100 },
    'workload/liveness-restarts': { window: '10s' },
  },
  within: 420,
  // The cluster needs minutes to write as many revisions again.
  healthy: async cluster => {
    await whileStopped(cluster, ['etcd'], `rm -rf ${copy} && cp -a ${data} ${copy}`);
    await renewLeaders(cluster);
    await addRevisions(cluster, 2_000);
  },
  fault: async cluster => {
    await whileStopped(cluster, ['kube-apiserver', 'etcd'], `rm -rf ${data} && mv ${copy} ${data}`);
    await renewLeaders(cluster);
  },
  repair: async cluster => {
    await addRevisions(cluster, 3_000);
    await renewLeaders(cluster);
  },
});
