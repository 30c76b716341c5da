import {
  CSIDriver,
  CSINode,
  DaemonSet,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from 'kubefault/resources';
import { defineCheck, isVirtualNode, migratedDriver, plural, podsNotRunning, showPodsOn, toRef } from 'kubefault/sdk';
import { driversNeeded, hasProvisioner, missingSince, pluginOf, waitedSince, waitingClaims } from './facts.ts';
import { showDrivers } from './repair.ts';

export default defineCheck({
  version: 4,
  title: 'Every CSI driver is registered where its volumes are needed',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/storage/volumes/#csi',
  subject: [Node, StorageClass],
  ignores: ['being-deleted'],
  reads: [CSINode, CSIDriver, PersistentVolume, PersistentVolumeClaim, Pod],
  enriches: [DaemonSet],
  grace: '5m',
  messages: {
    notRegistered: {
      text: 'has no registered CSI driver {driver}, which is needed by {pods}: {names}',
      repair:
        'Start or repair the node plugin of {driver} on the Node. If the cluster lacks the driver, install the driver.',
    },
    noProvisioner: {
      text: 'has {claims} in Pending, but no CSIDriver or Pod matches its provisioner {provisioner}',
      confidence: 'suspected',
      repair: 'Install the provisioner {needed}, or give the PersistentVolumeClaims another StorageClass.',
    },
  },
  causedBy: {
    ...podsNotRunning('related'),
    'workload/replica-creation-blocked': 'related',
  },

  examine(subject, { derive, get, list, report, skip }) {
    const { name } = subject.metadata;
    if (subject.kind === 'Node') {
      if (isVirtualNode(subject)) return skip('is a virtual Node');
      const csiNode = get(CSINode, { name });
      const drivers = driversNeeded(subject, csiNode, { get, list });
      if (drivers.size === 0) return skip('runs no Pod with a volume of a CSI driver');
      const registered = csiNode?.spec?.drivers?.map(driver => driver.name) ?? [];
      for (const [driver, pods] of [...drivers].filter(([driver]) => !registered.includes(driver))) {
        const names = pods.slice(0, 3).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
        const data = { driver, pods: plural(pods.length, 'Pod'), names: names.join(', ') };
        report('notRegistered', data, {
          key: driver,
          repair: () => ({ look: showPodsOn(name) }),
          since: missingSince(subject, csiNode, pods),
          related: reader => pluginOf(driver, name, reader),
        });
      }
      return;
    }
    const { provisioner = '' } = subject;
    if (['kubernetes.io/no-provisioner', 'kubernetes.io/host-path'].includes(provisioner))
      return skip('needs no provisioner');
    const claims = waitingClaims(subject, { list });
    if (claims.length === 0) return skip('has no PersistentVolumeClaim that waits for a volume');
    if (hasProvisioner(provisioner, { derive, get })) return;
    const since = claims.flatMap(claim => waitedSince(claim, subject, { derive }) ?? []).toSorted()[0];
    const needed = migratedDriver(provisioner) ?? provisioner;
    const data = { claims: plural(claims.length, 'PersistentVolumeClaim'), provisioner, needed };
    report('noProvisioner', data, { since, related: claims.slice(0, 20).map(toRef), repair: showDrivers });
  },

  evidence(subject, { get }) {
    if (subject.kind === 'StorageClass') return [];
    const registered = get(CSINode, subject.metadata)?.spec?.drivers ?? [];
    return [`registered CSI drivers: ${registered.map(({ name }) => name).join(', ') || 'none'}`];
  },
});
