import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/web-1';

export default defineContract(check, {
  pass: [
    'pass-two-failures',
    'pass-long-ago',
    'pass-no-events',
    'pass-other-reason',
    'pass-pod-before-it',
    'pass-running',
    'pass-init-container-running',
    'pass-started-since',
    'pass-crashing-meanwhile',
  ],
  fail: {
    'fail-several-workloads': [
      { on, message: 'notMounted' },
      { on: 'Pod bank/db-1', message: 'notMounted' },
      { on: 'StatefulSet shop/queue', message: 'notMounted' },
      { on: 'Node worker-1', message: 'pluginFails' },
    ],
    'fail-config-map-missing': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume settings: the ConfigMap or one of its keys was not found (8 failures)',
      },
    ],
    'fail-host-path': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume etcd-certs: hostPath type check failed: the path on the Node is missing, or has another type (8 failures)',
      },
    ],
    'fail-static-pod': [{ on, message: 'notMounted' }],
    'fail-driver-not-registered': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume pv-1: its CSI driver is not registered on the Node (8 failures)',
      },
    ],
    'fail-timeout-only': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume data: timed out waiting for the volume (3 failures)',
      },
    ],
    'fail-timeout-beside-the-cause': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume settings: the ConfigMap or one of its keys was not found (10 failures)',
      },
    ],
    'fail-cause-told-before-the-window': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume etcd-certs: hostPath type check failed: the path on the Node is missing, or has another type (25 failures)',
      },
    ],
    'fail-nfs': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume share: the Node lacks the mount helper or the kernel module of its filesystem (8 failures)',
        evidence: [
          'on Node worker-1',
          '2026-01-01T11:59:00Z FailedMount: MountVolume.SetUp failed for volume "share" : mount failed: exit status 32 Output: mount: bad option; need a helper program',
        ],
      },
    ],
    'fail-unknown-message': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume pv-1: MountVolume.SetUp failed for volume "pv-1" : rpc error: code = Internal desc = disk is grumpy (8 failures)',
      },
    ],
    'fail-series': [{ on, message: 'notMounted' }],
    'fail-block-device': [{ on, message: 'notMounted' }],
    'fail-no-status-yet': [{ on, message: 'notMounted' }],
    'fail-after-reboot': [{ on, message: 'notMounted', look: 'kubectl describe pod/web-1 -n shop' }],
    'fail-fewer-allowed': [{ on, message: 'notMounted' }],
    'fail-host-path-missing': [{ on: 'Deployment host-path-missing/backup', message: 'notMounted' }],
    'fail-waited-before-the-timeout': [{ on, message: 'notMounted' }],
    'fail-old-cause-names-persistent-volume': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume pv-1: its filesystem has the wrong type or a bad superblock (3 failures)',
      },
    ],
    'fail-event-without-time': [
      {
        on,
        message: 'notMounted',
        text: 'cannot start: FailedMount for one of its volumes: device is busy (3 failures)',
      },
    ],
    'fail-device-busy': [
      {
        on: 'Pod shop/web-1',
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume data: its device is busy on the Node: another mount or multipathd holds the device (9 failures)',
      },
    ],
    'fail-unknown-output': [
      {
        on: 'Pod shop/web-1',
        message: 'notMounted',
        text: 'cannot start: FailedMount for volume data: mount failed: special device /dev/sdb does not exist. (9 failures)',
      },
    ],
  },
  notApplicable: ['na-finished', 'na-being-deleted', 'na-pod-alone'],
  inconclusive: [
    'inconclusive-failing-since-just-now',
    'inconclusive-events-not-recorded',
    'inconclusive-timeout-within-grace',
  ],
  healthyWithout: {
    'Pod metadata.annotations.**': 'the events of a Pod that is not a mirror Pod have its own uid',
    'Pod spec.nodeName': 'a Pod without a Node mounts nothing yet',
    'Document json.items[]': 'without the Event, the kubelet has reported no failure',
    'Document json.items[].reason': 'an Event of another reason is about something else',
    'Document json.items[].count': 'an Event without a count happened once',
    'Document json.items[].series': 'an Event without a series happened once',
    'Document json.items[].series.count': 'an Event without a count happened once',
  },
  options: {
    'fail-fewer-allowed': { minCount: 2 },
    'fail-waited-before-the-timeout': { grace: '5m' },
    'inconclusive-timeout-within-grace': { grace: '5m' },
  },
});
