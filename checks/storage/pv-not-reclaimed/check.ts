import { EventsOf } from 'kubefault/documents';
import { PersistentVolume } from 'kubefault/resources';
import { defineCheck, describe, excerpt, formatEvent, lastManaged, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No PersistentVolume stays Released or Failed',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming',
  subject: PersistentVolume,
  enriches: [EventsOf],
  grace: '30m',
  options: {
    retainAge: {
      description: 'How long a PersistentVolume with the reclaim policy Retain may stay Released',
      type: 'string',
      format: 'duration',
      default: '168h',
    },
  },
  messages: {
    failed: {
      text: 'is Failed, and was not reclaimed from the deleted PersistentVolumeClaim {claim}: {problem}',
      severity: 'medium',
      repair: 'Repair the reported error. Or delete the disk and the PersistentVolume by hand.',
    },
    notDeleted: {
      text: 'is still Released from the deleted PersistentVolumeClaim {claim}, despite reclaim policy {policy}',
      severity: 'medium',
      repair:
        'Repair the provisioner that has to delete the disk. The events and the finalizers of the volume name the provisioner.',
    },
    kept: {
      text: 'is Released and retained since PersistentVolumeClaim {claim} was deleted, so it cannot be bound',
      repair:
        'If nobody needs the data, delete the PersistentVolume and its disk. To use the volume again, remove its claimRef.',
    },
  },
  causedBy: { 'storage/csi-driver-not-registered': 'reference' },

  examine(volume, { cannotTell, older, options, report }) {
    const { metadata, spec, status } = volume;
    const { phase, message = '' } = status ?? {};
    if (phase === undefined) return cannotTell('its phase is not reported');
    if (phase !== 'Failed' && phase !== 'Released') return;
    const claim = `${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`;
    const since = status?.lastPhaseTransitionTime ?? lastManaged(metadata, 'status');
    const at = { since, repair: () => ({ look: describe(volume) }) };
    if (phase === 'Failed')
      return report('failed', { claim, problem: excerpt(message) || 'its status gives no reason' }, at);
    const { persistentVolumeReclaimPolicy: policy = 'Retain' } = spec ?? {};
    if (policy !== 'Retain') return report('notDeleted', { claim, policy }, at);
    if (since === undefined) return cannotTell('does not report since when it is Released');
    if (older(since, options.retainAge)) report('kept', { claim }, at);
  },

  evidence: (volume, { read }) => read(EventsOf, toRef(volume)).slice(-3).map(formatEvent),
});
