import { EventsOf } from 'kubefault/documents';
import { PersistentVolumeClaim, Pod, StorageClass } from 'kubefault/resources';
import {
  awaitsVolume,
  claimUsers,
  defineCheck,
  describe,
  earliest,
  eventTimes,
  excerpt,
  patch,
  type Repair,
  storageClassOf,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No PersistentVolumeClaim is Pending because its provisioner fails',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/',
  subject: PersistentVolumeClaim,
  ignores: ['being-deleted'],
  reads: [StorageClass, Pod],
  documents: [EventsOf],
  grace: '1m',
  options: {
    window: { description: 'Older events do not count', type: 'string', format: 'duration', default: '30m' },
    patience: {
      description: 'How long a provisioner may take without reporting an error',
      type: 'string',
      format: 'duration',
      default: '10m',
    },
  },
  messages: {
    refused: 'is Pending with ProvisioningFailed from {provisioner}: {problem}',
    refusedUnused: {
      text: 'is Pending and unused, with ProvisioningFailed from {provisioner}: {problem}',
      severity: 'medium',
    },
    unanswered: {
      text: 'is Pending since {since} (ExternalProvisioning), and provisioner {provisioner} reports nothing',
      repair: 'Start or repair the Pods of provisioner {provisioner}.',
    },
  },
  repair:
    'Correct the reported error in the claim, in StorageClass {storageClass} or in the storage system. The log of the provisioner has details.',
  causedBy: { 'storage/csi-driver-not-registered': 'reference', 'storage/no-matching-pv': 'same-object' },

  examine(claim, { cannotTell, derive, get, older, options, read, report, skip }) {
    const { phase = 'Pending' } = claim.status ?? {};
    if (phase === 'Bound') return;
    if (phase !== 'Pending' || claim.spec?.volumeName) return skip('does not wait for a new volume');
    const name = storageClassOf(claim) ?? '';
    const storageClass = name ? get(StorageClass, { name }) : undefined;
    if (!storageClass) return skip('has no StorageClass that could create a volume');
    // If a provisioner has no capacity near the selected Node, the claim waits for the scheduler again.
    if (!awaitsVolume(claim, storageClass) && derive(claimUsers).of(claim).length === 0)
      return skip('waits for its first Pod');
    const events = read(EventsOf, toRef(claim))
      .filter(
        ({ involvedObject }) =>
          !involvedObject?.uid || !claim.metadata.uid || involvedObject.uid === claim.metadata.uid,
      )
      .map(event => ({ ...eventTimes(event), reason: event.reason, message: event.message ?? '' }))
      .filter(({ last }) => last === undefined || !older(last, options.window))
      .toSorted((a, b) => Date.parse(a.last ?? '') - Date.parse(b.last ?? ''));
    const { provisioner = '(unnamed)' } = storageClass;
    const related = [{ kind: 'StorageClass', name }];

    // If the message has the id of a request, each attempt has an event of its own.
    const refusals = events.filter(({ reason }) => reason === 'ProvisioningFailed');
    const refusal = refusals.at(-1);
    if (refusal) {
      const data = { provisioner, problem: excerpt(refusal.message) || 'no reason given', storageClass: name };
      return report('refused', data, {
        since: earliest(refusals.flatMap(({ first, last }) => first ?? last ?? [])),
        related,
        repair: () => repairOf(claim, storageClass, refusal.message),
        instead: () => (derive(claimUsers).of(claim).length > 0 ? undefined : ['refusedUnused', data]),
      });
    }
    // A copy of another volume or of a snapshot can take hours.
    if (claim.spec?.dataSource || claim.spec?.dataSourceRef) return;
    const wait = events.find(({ reason }) => reason === 'ExternalProvisioning');
    if (!wait) return;
    const since = wait.first;
    if (since === undefined) return cannotTell('its ExternalProvisioning event has no time');
    if (older(since, options.patience))
      report('unanswered', { provisioner, since }, { since, related, repair: () => ({ look: describe(claim) }) });
  },

  evidence: (claim, { read }) =>
    read(EventsOf, toRef(claim))
      .slice(-3)
      .map(event => `${eventTimes(event).last} ${event.reason}: ${excerpt(event.message ?? '', 300)}`),
});

const repairOf = (claim: PersistentVolumeClaim, storageClass: StorageClass, refusal: string): Repair =>
  refusal.startsWith('Mount options are not supported')
    ? { fix: patch(storageClass, { mountOptions: null }), warning: 'New volumes of the class get no mount options.' }
    : { look: describe(claim) };
