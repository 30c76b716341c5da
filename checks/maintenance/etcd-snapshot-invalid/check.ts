import { EtcdSnapshots } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import { defineCheck, isControlPlaneNode, machineOf, needsPrivilegedPods, whyNoScriptRunsOn } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every etcd snapshot has a valid checksum',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [EtcdSnapshots],
  enriches: [Pod],
  messages: {
    broken: 'has an etcd snapshot that cannot be restored: {file} ({bytes} bytes) is truncated or corrupt',
  },
  repair: 'Save a new snapshot under another name. Keep {file} until the new snapshot is valid.',

  examine(node, { cannotTell, read, report, skip }) {
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    const obstacle = whyNoScriptRunsOn(node);
    if (obstacle) return skip(obstacle);
    const key = machineOf(node);
    if (!key) return cannotTell('does not report its machineID or bootID');
    const snapshots = read(EtcdSnapshots, key);
    if (!snapshots) return skip(needsPrivilegedPods);
    if (snapshots.length === 0) return skip('has no etcd snapshot in the usual directories');
    for (const { bytes, file, isWhole } of snapshots)
      if (!isWhole)
        report('broken', { file, bytes }, { key: file, repair: reader => repairOf(node.metadata.name, file, reader) });
  },
});
