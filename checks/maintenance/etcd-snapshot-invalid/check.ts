import { EtcdSnapshots } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, isControlPlaneNode, machineOf, needsPrivilegedPods } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every snapshot of etcd is whole',
  severity: 'high',
  profile: 'platform',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [EtcdSnapshots],
  messages: {
    broken: 'has a snapshot of etcd that cannot be restored: {file} ({bytes} bytes) is incomplete or changed',
  },
  repair:
    'etcdctl snapshot save {file}  # on Node {object.name}, and check the new file: etcdutl snapshot status {file}',

  examine(node, { cannotTell, read, report, skip }) {
    if (!isControlPlaneNode(node)) return skip('is no control plane Node');
    const key = machineOf(node);
    if (!key) return cannotTell('does not report its machineID or bootID');
    const snapshots = read(EtcdSnapshots, key);
    if (!snapshots) return skip(needsPrivilegedPods);
    if (snapshots.length === 0) return skip('has no snapshot in the usual folders');
    for (const { bytes, file, isWhole } of snapshots) if (!isWhole) report('broken', { file, bytes }, { key: file });
  },
});
