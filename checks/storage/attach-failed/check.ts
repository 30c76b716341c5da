import { EventsOf } from 'kubefault/documents';
import { VolumeAttachment } from 'kubefault/resources';
import { defineCheck, describe, excerpt, formatEvent, type Repair, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No VolumeAttachment is stuck attaching or detaching',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/volumes/#csi',
  subject: VolumeAttachment,
  enriches: [EventsOf],
  grace: '3m',
  messages: {
    notAttached: 'has failed to attach volume {volume} to Node {node}: {problem}',
    // storage/multi-attach reports a Pod that waits for the volume on another Node.
    notDetached: {
      text: 'has failed to detach volume {volume} from Node {node}: {problem}',
      severity: 'medium',
    },
  },
  repair: 'Repair the error of CSI driver {driver}. If the driver reports no error, start its controller.',
  causedBy: { 'storage/csi-driver-not-registered': 'same-node', 'node/heartbeat-lost': 'same-node' },

  examine(attachment, { report }) {
    const { metadata, spec, status } = attachment;
    const { attacher: driver = '(unnamed)', nodeName: node = '(unnamed)', source } = spec ?? {};
    const volume = source?.persistentVolumeName ?? '(inline)';
    const related = volume === '(inline)' ? [] : [{ kind: 'PersistentVolume', name: volume }];
    const problemOf = (error: { readonly message?: string | undefined } | undefined): string =>
      excerpt(error?.message ?? '') || `CSI driver ${driver} reports no error`;

    const repair = (): Repair => ({ look: describe(attachment) });
    const { creationTimestamp, deletionTimestamp } = metadata;
    if (deletionTimestamp) {
      const data = { volume, node, driver, problem: problemOf(status?.detachError) };
      return report('notDetached', data, { since: deletionTimestamp, related, repair });
    }
    if (status?.attached) return;
    const data = { volume, node, driver, problem: problemOf(status?.attachError) };
    report('notAttached', data, { since: creationTimestamp, related, repair });
  },

  evidence: (attachment, { read }) => read(EventsOf, toRef(attachment)).slice(-3).map(formatEvent),
});
