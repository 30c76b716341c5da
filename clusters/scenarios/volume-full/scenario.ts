import { defineScenario } from 'kubefault/testing';

const folder = '/mnt/volume-full';

const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'db' },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [
      {
        name: 'db',
        image: 'busybox:1.35.0',
        imagePullPolicy: 'IfNotPresent',
        command: ['sleep', '100000'],
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      },
    ],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  },
};

export default defineScenario({
  title: 'A program has filled its volume',
  fails: { 'storage/volume-nearly-full': [{ on: 'PersistentVolumeClaim volume-full/data', message: 'bytes' }] },
  allow: ['node-proxy'],
  // The Pod can run on one Node only. The option makes the check ignore the Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
  // The folder must exist before the kubelet mounts the volume.
  healthy: async ({ kubectl, onNode }) => {
    await onNode('worker', `mkdir -p ${folder} && mount -t tmpfs -o size=8m tmpfs ${folder}`);
    await kubectl(['create', '-f', '-'], JSON.stringify(pod));
    await kubectl(['wait', 'pod/db', '--for=condition=Ready', '--timeout=120s']);
  },
  fault: ({ onNode }) => onNode('worker', `head -c 8000000 /dev/zero > ${folder}/fill`),
  repair: ({ onNode }) => onNode('worker', `rm ${folder}/fill`),
});
