import { type EtcdKey, EtcdStatus } from 'kubefault/documents';
import { Cluster, Pod } from 'kubefault/resources';
import { command, defineCheck, defragment, etcdctl, etcdKey, formatBytes, type Repair } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No etcd member has a NOSPACE alarm',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  subject: Cluster,
  reads: [Pod],
  documents: [EtcdStatus],
  messages: { alarm: 'is read-only, because etcd has a NOSPACE alarm: {size} of {quota} are used' },
  repair:
    'Compact etcd, defragment each member, and disarm the alarm. If the alarm returns, raise --quota-backend-bytes.',
  causedBy: { 'etcd/db-size-near-quota': 'cluster-wide' },

  examine(_, { cannotTell, list, read, report, skip }) {
    const key = etcdKey({ list });
    if (!key) return skip('has no static Pod of etcd whose flags name its certificates');
    if (key === 'unknown') return cannotTell('no Pod of etcd is Ready, or its command line is not known');
    const members = read(EtcdStatus, key);
    if (members.some(({ Status }) => !Status)) cannotTell('a member of etcd does not report its status');
    const full = members.find(({ Status }) => Status?.errors?.some(text => text.includes('NOSPACE')));
    const { dbSize = 0, dbSizeQuota } = full?.Status ?? {};
    if (full)
      report(
        'alarm',
        { size: formatBytes(dbSize), quota: dbSizeQuota ? formatBytes(dbSizeQuota) : 'its quota' },
        { repair: () => freeSpace(key, full.Status?.header?.revision) },
      );
  },
});

/** https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota */
function freeSpace(key: EtcdKey, revision: number | undefined): Repair {
  if (revision === undefined) return {};
  const compact = etcdctl(key, command`compact --physical --command-timeout=5m ${revision}`);
  return {
    // If the revision is compacted already, the first command fails.
    fix: command`${compact} ; ${defragment(key)} && ${etcdctl(key, command`alarm disarm`)}`,
    warning: 'Deletes the old revisions of all objects. Each member pauses in turn.',
    advice: 'If the alarm returns, raise --quota-backend-bytes.',
  };
}
