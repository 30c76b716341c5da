import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A running Pod without a controller is given an image that cannot be pulled',
  fails: { 'workload/image-pull-failure': [{ on: 'Pod pod-image-changed/backup', message: 'notPulled' }] },
  healthy: ({ kubectl }) => kubectl(['wait', 'pod/backup', '--for=condition=Ready', '--timeout=120s']),
  fault: ({ kubectl }) => kubectl(['set', 'image', 'pod/backup', 'backup=localhost:1/busybox:1.35.99']),
});
