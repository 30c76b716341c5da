import { earlier } from 'kubefault/documents';
import { Cluster, Lease } from 'kubefault/resources';
import { defineCheck, prefetch } from 'kubefault/sdk';

const EarlierLease = earlier(Lease);
/** Components renew their Leases here every few seconds, so the newest Lease shows the current revision. */
const namespaces = ['kube-system', 'kube-node-lease'];
const maxPerNamespace = 20;

export default defineCheck({
  version: 1,
  title: 'No etcd revision is lower than in the earlier recording',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster',
  subject: Cluster,
  reads: [Lease],
  documents: [EarlierLease],
  messages: { wentBack: 'has lost changes: etcd is at revision {now}, but was at revision {before} at {time}' },
  repair:
    'Restart all components and controllers. Or restore the snapshot again, with the flags --bump-revision and --mark-compacted.',

  examine(_, { cannotTell, list, read, report, skip }) {
    const leases = namespaces.flatMap(namespace => list(Lease, { namespace }).slice(0, maxPerNamespace));
    const keys = leases.map(({ metadata: { namespace, name } }) => ({ namespace, name }));
    prefetch(read, EarlierLease, keys);
    const pairs = leases.flatMap((lease, i) => {
      const { object, to } = read(EarlierLease, keys[i] ?? { name: '' });
      return object ? { lease, object, to } : [];
    });
    if (pairs.length === 0) return cannotTell('the earlier recording has none of the current Leases');
    const same = pairs.filter(({ lease, object }) => lease.metadata.uid === object.metadata.uid);
    if (same.length === 0) return skip('the earlier recording shows another cluster');
    const now = newest(same.map(({ lease }) => lease));
    const before = newest(same.map(({ object }) => object));
    if (Number.isNaN(now + before)) return cannotTell('a Lease has no resourceVersion');
    if (now < before) report('wentBack', { now, before, time: same[0]?.to ?? 'an unknown time' });
  },
});

const newest = (leases: readonly Lease[]): number =>
  Math.max(...leases.map(({ metadata }) => Number(metadata.resourceVersion ?? Number.NaN)));
