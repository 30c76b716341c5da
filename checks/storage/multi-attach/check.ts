import { Node, PersistentVolume, PersistentVolumeClaim, Pod, VolumeAttachment } from 'kubefault/resources';
import { claimsOf, condition, defineCheck, isLive, isSetUp, toRef } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'No Pod waits for a CSI volume because of a Multi-Attach error',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [PersistentVolumeClaim, PersistentVolume, VolumeAttachment],
  enriches: [Node],
  grace: '2m',
  messages: {
    attached: {
      text: 'has a Multi-Attach error: volume {volume} is still attached to Node {holder}',
      repair:
        'Find out why the volume is not detached from Node {holder}. Never force a detach while the machine runs.',
    },
    inUse: {
      text: 'has a Multi-Attach error: volume {volume} is used by Pod {user} on Node {holder}',
      repair:
        'Stop Pod {user}, or run both Pods on one Node. Pods on several Nodes need a volume each, or ReadWriteMany.',
    },
  },
  causedBy: {
    'node/pods-stranded-on-lost-node': 'related',
    'node/heartbeat-lost': 'related',
    'workload/stuck-terminating': 'related',
  },

  // The FailedAttachVolume event is written only once, and expires after an hour. So the VolumeAttachments decide.
  examine(pod, { get, list, report, skip }) {
    const { namespace = '' } = pod.metadata;
    const node = pod.spec?.nodeName;
    if (!node) return skip('is not scheduled');
    if (isSetUp(pod)) return;
    for (const { claim } of claimsOf(pod)) {
      const volume = get(PersistentVolumeClaim, { namespace, name: claim })?.spec?.volumeName;
      const attachments = list(VolumeAttachment).filter(({ spec }) => spec?.source?.persistentVolumeName === volume);
      const elsewhere = attachments.find(({ spec }) => spec?.nodeName !== node);
      // If the volume is also being attached to the Node of this Pod, the conflict is over.
      if (!volume || !elsewhere || attachments.some(({ spec }) => spec?.nodeName === node)) continue;
      const modes = get(PersistentVolume, { name: volume })?.spec?.accessModes ?? [];
      if (modes.some(mode => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany')) continue;

      const holder = elsewhere.spec?.nodeName ?? '(unknown)';
      const users = (): readonly Pod[] =>
        list(Pod, { namespace, node: holder }).filter(other => claimsOf(other).some(used => used.claim === claim));
      report(
        'attached',
        { volume, holder },
        {
          key: volume,
          repair: reader => repairOf(pod, users().find(isLive), elsewhere, reader),
          since: (condition(pod, 'PodScheduled') ?? { lastTransitionTime: pod.metadata.creationTimestamp })
            .lastTransitionTime,
          related: () => [{ kind: 'Node', name: holder }, toRef(elsewhere), ...users().map(toRef)],
          instead: () => {
            const user = users().find(isLive)?.metadata.name;
            return user === undefined ? undefined : ['inUse', { volume, holder, user }];
          },
        },
      );
    }
  },

  *evidence(pod, { get, list }) {
    for (const { claim: name } of claimsOf(pod)) {
      const volume = get(PersistentVolumeClaim, { namespace: pod.metadata.namespace, name })?.spec?.volumeName;
      for (const { metadata, spec } of list(VolumeAttachment))
        if (volume && spec?.source?.persistentVolumeName === volume) {
          const node = get(Node, { name: spec.nodeName ?? '' });
          const state = node ? `has Ready=${condition(node, 'Ready')?.status ?? 'unknown'}` : 'does not exist';
          const detaching = metadata.deletionTimestamp ? `, detaching since ${metadata.deletionTimestamp}` : '';
          yield `${volume} is attached to ${spec.nodeName}${detaching}. The Node ${state}`;
        }
    }
  },
});
