import { EventsOf } from 'kubefault/documents';
import { PersistentVolumeClaim, Pod } from 'kubefault/resources';
import {
  claimUsers,
  defineCheck,
  describe,
  excerpt,
  formatEvent,
  lastWritten,
  oldestFirst,
  parseQuantity,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Bound claim has the size and the VolumeAttributesClass that it asks for',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims',
  subject: PersistentVolumeClaim,
  ignores: ['being-deleted'],
  reads: [Pod],
  enriches: [EventsOf],
  grace: '30m',
  messages: {
    refused: {
      text: 'asks for {wanted} and has {actual}, because the resize fails: {reason}',
      repair:
        'Correct what the CSI driver reports. If the size is not possible, ask for a smaller size above {actual}.',
    },
    pending: {
      text: 'asks for {wanted} and has {actual}, and the resize does not go on',
      repair: 'Check that the CSI driver can expand volumes, and that its container csi-resizer runs.',
    },
    needsRestart: {
      text: 'asks for {wanted} and has {actual}: FileSystemResizePending',
      repair: 'Restart the Pod that uses the claim. The kubelet then resizes the file system.',
    },
    notModified: {
      text: 'does not get its VolumeAttributesClass {class}: {reason}',
      repair: 'Create the VolumeAttributesClass, or correct the parameters that the CSI driver refuses.',
    },
  },

  examine(claim, { derive, report, skip }) {
    const { metadata, spec, status } = claim;
    if (status?.phase !== 'Bound') return skip('is not Bound');
    const conditionOf = (...types: readonly string[]) =>
      status.conditions?.find(({ type = '', status }) => types.includes(type) && status === 'True');
    const at = { since: lastWritten(metadata, 'spec'), repair: () => ({ look: describe(claim) }) };
    const modification = status.modifyVolumeStatus;
    if (modification) {
      const reason = excerpt(conditionOf('ModifyVolumeError')?.message || (modification.status ?? 'no reason'), 300);
      report('notModified', { class: modification.targetVolumeAttributesClassName ?? '(none)', reason }, at);
    }
    const [wanted = '', actual = ''] = [spec?.resources?.requests?.['storage'], status.capacity?.['storage']];
    if ((parseQuantity(wanted) ?? 0n) <= (parseQuantity(actual) ?? Number.POSITIVE_INFINITY)) return;
    const error = conditionOf('ControllerResizeError', 'NodeResizeError');
    const state = status.allocatedResourceStatuses?.['storage'] ?? '';
    const since = (error ?? conditionOf('FileSystemResizePending', 'Resizing'))?.lastTransitionTime ?? at.since;
    if (error || /Infeasible|Failed/.test(state)) {
      const reason = excerpt(error?.message || error?.type || state, 300);
      report('refused', { wanted, actual, reason }, { ...at, since, recurs: true, grace: '5m' });
    } else if (!conditionOf('FileSystemResizePending')) report('pending', { wanted, actual }, { ...at, since });
    else if (derive(claimUsers).of(claim).length > 0) report('needsRestart', { wanted, actual }, { ...at, since });
    else skip('gets its size when a Pod mounts it');
  },

  evidence: (claim, { read }) =>
    oldestFirst(read(EventsOf, toRef(claim)))
      .slice(-2)
      .map(formatEvent),
});
