import { EventsOf } from 'kubefault/documents';
import { PersistentVolumeClaim, Pod, StorageClass } from 'kubefault/resources';
import { claimUsers, defineCheck, describe, formatEvent, ifSeen, storageClassOf, toRef } from 'kubefault/sdk';
import { waitOf } from './facts.ts';

/** Stands for a StorageClass that cannot be read. No volumeBindingMode lets a claim wait longer. */
const latestBinding = { volumeBindingMode: 'WaitForFirstConsumer' } as StorageClass;

export default defineCheck({
  version: 2,
  title: 'Every PersistentVolumeClaim that should have a volume is Bound',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding',
  subject: PersistentVolumeClaim,
  ignores: ['being-deleted'],
  reads: [StorageClass, Pod],
  enriches: [EventsOf],
  grace: '5m',
  messages: {
    pending: 'is Pending, and {pods} for it: {why}',
    pendingUnused: { text: 'is Pending, and no Pod uses it yet: {why}', severity: 'medium' },
  },
  repair: 'Repair what the last events of the claim report.',
  causedBy: {
    'storage/storage-class-missing': 'same-object',
    'storage/default-storage-class-ambiguous': 'same-object',
    'storage/provisioning-failed': 'same-object',
    'storage/no-matching-pv': 'same-object',
    'storage/csi-driver-not-registered': 'reference',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(claim, { cannotTell, derive, get, report, skip }) {
    const phase = claim.status?.phase ?? 'Pending';
    if (phase === 'Bound') return;
    if (phase === 'Lost') return skip('is Lost');
    if (phase !== 'Pending') return cannotTell('its phase is neither Pending, Bound nor Lost');
    const name = storageClassOf(claim);
    const pods = derive(claimUsers).of(claim);
    const storageClass = name ? ifSeen(() => get(StorageClass, { name }), latestBinding) : undefined;
    const wait = waitOf(claim, storageClass, pods);
    if (!wait) return;
    const { why, since } = wait;
    const related = [...pods.slice(0, 20).map(toRef), ...(name ? [{ kind: 'StorageClass', name }] : [])];
    const at = { since, related, repair: () => ({ look: describe(claim) }) };
    const waiting = pods.length === 1 ? '1 Pod waits' : `${pods.length} Pods wait`;
    if (pods.length === 0) report('pendingUnused', { why }, at);
    else report('pending', { why, pods: waiting }, at);
  },

  *evidence(claim, { derive, get, read }) {
    const { accessModes = [], resources } = claim.spec ?? {};
    const name = storageClassOf(claim) ?? '';
    const { provisioner = '(none)', volumeBindingMode = 'Immediate' } = get(StorageClass, { name }) ?? {};
    const users = derive(claimUsers).of(claim).slice(0, 5);
    yield `requests ${resources?.requests?.['storage'] ?? 'an unknown size'}, ${accessModes.join(', ')}`;
    yield `StorageClass ${name || '(none)'}, provisioner ${provisioner}, ${volumeBindingMode}`;
    yield `used by ${users.map(({ metadata }) => metadata.name).join(', ') || 'no live Pod'}`;
    for (const event of read(EventsOf, toRef(claim)).slice(-3)) yield formatEvent(event);
  },
});
