import { PersistentVolume, PersistentVolumeClaim, Pod, StatefulSet, StorageClass } from 'kubefault/resources';
import { claimUsers, defineCheck, storageClassOf } from 'kubefault/sdk';
import { repairOf, showClasses } from './repair.ts';

const repair =
  'Create StorageClass {storageClass}. Or create the claim again with another class, because storageClassName is immutable.';

export default defineCheck({
  version: 2,
  title: 'Every StorageClass of a Pending PersistentVolumeClaim or a StatefulSet exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/storage-classes/',
  subject: [PersistentVolumeClaim, StatefulSet],
  ignores: ['being-deleted'],
  reads: [StorageClass, PersistentVolume, Pod],
  messages: {
    claim: { text: 'is Pending, because StorageClass {storageClass} does not exist', repair },
    claimUnused: {
      text: 'is Pending and unused, and its StorageClass {storageClass} does not exist',
      severity: 'medium',
      repair,
    },
    template: {
      text: 'references StorageClass {storageClass} in volumeClaimTemplate {template}, but the class does not exist',
      repair:
        'Create StorageClass {storageClass}. Or correct volumeClaimTemplate {template}: delete the StatefulSet with --cascade=orphan, and apply it again.',
    },
  },

  examine(subject, { derive, get, list, report, skip }) {
    const { namespace = '', name, creationTimestamp: since } = subject.metadata;
    /** Claims can also name the class of existing volumes. Such a class needs no StorageClass. */
    const isMissing = (storageClass: string): boolean =>
      !get(StorageClass, { name: storageClass }) &&
      !list(PersistentVolume).some(
        volume => storageClassOf(volume) === storageClass && volume.status?.phase === 'Available',
      );

    if (subject.kind === 'PersistentVolumeClaim') {
      const { phase = 'Pending' } = subject.status ?? {};
      if (phase !== 'Pending') return;
      const storageClass = storageClassOf(subject);
      if (!storageClass) return skip('has no storageClassName');
      if (!isMissing(storageClass)) return;
      return report(
        'claim',
        { storageClass },
        {
          since,
          path: ['spec', 'storageClassName'],
          repair: reader => repairOf(subject, storageClass, reader),
          instead: () => (derive(claimUsers).of(subject).length > 0 ? undefined : ['claimUnused', { storageClass }]),
        },
      );
    }

    const templates = subject.spec?.volumeClaimTemplates ?? [];
    if (subject.spec?.replicas === 0 || templates.every(template => !storageClassOf(template)))
      return skip('creates no PersistentVolumeClaim with a StorageClass');
    for (const template of templates) {
      const storageClass = storageClassOf(template);
      const templateName = template.metadata?.name ?? '';
      // Once the claim exists, the finding is on the claim.
      const firstClaim = { namespace, name: `${templateName}-${name}-${subject.spec?.ordinals?.start ?? 0}` };
      if (storageClass && !get(PersistentVolumeClaim, firstClaim) && isMissing(storageClass))
        report(
          'template',
          { storageClass, template: templateName },
          { key: templateName, since, repair: () => ({ look: showClasses }) },
        );
    }
  },

  evidence: (_, { list }) => {
    const names = list(StorageClass).map(({ metadata }) => metadata.name);
    return [`StorageClasses of the cluster: ${names.join(', ') || 'none'}`];
  },
});
