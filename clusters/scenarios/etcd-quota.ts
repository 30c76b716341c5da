import type { BrokenCluster } from 'kubefault/testing';
import { renewLeaders, whileStopped } from './restart-etcd.ts';

const manifest = '/var/tmp/etcd.yaml';

/** The size of the file of etcd, in bytes. */
export async function etcdSize({ kubectl }: BrokenCluster): Promise<number> {
  const metrics = await kubectl(['get', '--raw', '/metrics']);
  return Number(/^apiserver_storage_size_bytes\{.*\} (\S+)$/m.exec(metrics)?.[1]);
}

/** Gives etcd this quota, in bytes. Undefined: the default quota. */
export async function setEtcdQuota(cluster: BrokenCluster, quota: number | undefined): Promise<void> {
  const flag = `--quota-backend-bytes=${quota}`;
  const edit = quota === undefined ? '/--quota-backend-bytes/d' : `s/^\\( *\\)- etcd$/&\\n\\1- ${flag}/`;
  await whileStopped(cluster, ['etcd'], `sed -i '${edit}' ${manifest}`);
  await renewLeaders(cluster);
}

/** Creates and deletes 30 MB of ConfigMaps. The file of etcd stays as large. */
export async function fillEtcd({ kubectl }: BrokenCluster): Promise<void> {
  const inDefault = ['--namespace', 'default'];
  const items = Array.from({ length: 30 }, (_, i) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `large-${i}`, labels: { lab: 'large' } },
    data: { text: 'x'.repeat(1_000_000) },
  }));
  await kubectl([...inDefault, 'create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await kubectl([...inDefault, 'delete', 'configmaps', '-l', 'lab=large', '--wait=false']);
}
