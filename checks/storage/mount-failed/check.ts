import { EventsOf } from 'kubefault/documents';
import { PersistentVolumeClaim, Pod, VolumeAttachment } from 'kubefault/resources';
import { defineCheck, formatEvent, isSetUp, plural, sharesWaitOnNode, showPodsOn, toRef } from 'kubefault/sdk';
import { causeOfWait, excludedBy, failedMounts, problemOfMount, storageBehind } from './facts.ts';
import { repairOf, volumeFields } from './repair.ts';

export default defineCheck({
  version: 3,
  title: 'No Pod is stuck in ContainerCreating with FailedMount events',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [EventsOf],
  enriches: [PersistentVolumeClaim, VolumeAttachment],
  grace: '1m',
  options: {
    window: { description: 'Older events do not count', type: 'string', format: 'duration', default: '15m' },
    minCount: { description: 'Minimum number of failed mounts', type: 'integer', minimum: 1, default: 3 },
  },
  messages: {
    notMounted: {
      text: 'cannot start: FailedMount for {volumes}: {problem} ({attempts})',
      repair: 'Create or repair what the last events of the Pod name.',
    },
    pluginFails: {
      text: 'cannot mount the volumes of several workloads (FailedMount): {problem}',
      severity: 'low',
      repair: 'Repair the CSI node plugin on the Node.',
    },
  },
  causedBy: {
    'storage/mount-failed': 'related',
    'storage/pvc-lost': 'reference',
    'config/configmap-reference-broken': 'same-pod',
    'config/secret-reference-broken': 'same-pod',
    'config/resource-field-ref-unknown-container': 'same-pod',
    'storage/csi-driver-not-registered': 'same-node',
    'storage/attach-failed': 'related',
    'storage/multi-attach': 'same-pod',
    'node/disk-pressure': 'same-node',
  },

  examine(pod, { list, older, options, read, report, skip }) {
    if (!pod.spec?.nodeName) return skip('is not scheduled');
    if (isSetUp(pod)) return;
    const events = failedMounts(pod, read(EventsOf, toRef(pod)));
    const recent = events.filter(({ last }) => last === undefined || !older(last, options.window));
    const attempts = recent.reduce((sum, { count }) => sum + count, 0);
    if (attempts < options.minCount) return;
    const { since, volumes, message } = causeOfWait(pod, events, recent);
    const data = {
      volumes: volumes.length > 0 ? `volume ${volumes.slice(0, 5).join(', ')}` : 'one of its volumes',
      problem: problemOfMount(message),
      attempts: plural(attempts, 'failure'),
    };
    const on = { kind: 'Node', name: pod.spec.nodeName };
    const isOfNode = data.problem.includes('CSI');
    const at = { since, notCausedBy: excludedBy(message) };
    report('notMounted', data, {
      ...at,
      fields: isOfNode ? [] : volumeFields(message),
      repair: () => repairOf(pod, data.problem),
      *related(reader) {
        if (isOfNode) yield on;
        yield* storageBehind(pod, volumes, reader);
      },
    });
    if (isOfNode && sharesWaitOnNode(pod, { list }))
      report('pluginFails', data, { ...at, on, repair: () => ({ look: showPodsOn(on.name) }) });
  },

  evidence: (pod, { read }) => [
    `on Node ${pod.spec?.nodeName ?? '(none)'}`,
    ...read(EventsOf, toRef(pod))
      .filter(({ type }) => type !== 'Normal')
      .slice(-5)
      .map(formatEvent),
  ],
});
