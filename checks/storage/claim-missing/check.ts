import { PersistentVolumeClaim, Pod } from 'kubefault/resources';
import { claimsOf, defineCheck, joinSome } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every PersistentVolumeClaim that a Pod references exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#claims-as-volumes',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [PersistentVolumeClaim],
  grace: '1m',
  messages: {
    missing:
      'needs PersistentVolumeClaim {claim} for volume {volume}, but it was not found. The namespace has {claims}',
  },
  repair: 'Correct claimName of volume {volume}, or restore PersistentVolumeClaim {claim} with its data.',
  fields: ['claimName'],

  examine(pod, { get, list, report, skip }) {
    const { creationTimestamp: since, namespace } = pod.metadata;
    const volumes = claimsOf(pod);
    if (volumes.length === 0) return skip('uses no PersistentVolumeClaim');
    for (const { claim, volume } of volumes) {
      if (get(PersistentVolumeClaim, { namespace, name: claim })) continue;
      const names = list(PersistentVolumeClaim, { namespace }).map(({ metadata }) => metadata.name);
      const claims = names.length > 0 ? joinSome(names, 5) : 'none';
      report(
        'missing',
        { claim, claims, volume },
        { key: claim, since, repair: reader => repairOf(pod, { claim, volume }, reader) },
      );
    }
  },
});
