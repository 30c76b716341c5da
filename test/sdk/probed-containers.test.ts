import t from 'tap';
import { EvidenceReader } from '../../src/evidence/evidence-reader.ts';
import { Table } from '../../src/evidence/table.ts';
import { Event } from '../../src/resources/event.ts';
import type { Pod } from '../../src/resources/pod.ts';
import { linesOfProbes, probedContainers } from '../../src/sdk/probes.ts';
import type { Reader } from '../../src/sdk/reader.ts';
import { collectFixture } from '../../src/sources/fixture.ts';

const pod = {
  kind: 'Pod',
  metadata: { name: 'cart-1', namespace: 'shop' },
  spec: {
    nodeName: 'worker-1',
    initContainers: [
      { name: 'setup' },
      { name: 'proxy', restartPolicy: 'Always', startupProbe: { tcpSocket: { port: 1 } } },
    ],
    containers: [
      { name: 'cart', livenessProbe: { exec: {} } },
      { name: 'log', readinessProbe: { exec: {} } },
    ],
  },
  status: {
    initContainerStatuses: [{ name: 'proxy', restartCount: 2 }],
    containerStatuses: [
      { name: 'cart', lastState: { terminated: { exitCode: 143, finishedAt: '2026-01-01T11:00:00Z' } } },
    ],
  },
} as unknown as Pod;

const event = {
  apiVersion: 'v1',
  kind: 'Event',
  metadata: { name: 'e', namespace: 'shop' },
  involvedObject: { kind: 'Pod', name: 'cart-1', namespace: 'shop', fieldPath: 'spec.containers{cart}' },
  reason: 'Unhealthy',
  message: 'Liveness probe failed: exit 1',
  lastTimestamp: '2026-01-01T11:59:00Z',
};
const evidence = new EvidenceReader([new Table(collectFixture([event], Event, new Set()))]);
const reader = evidence.reader as unknown as Reader<typeof Event>;

t.test(
  'containers and sidecars count if they have a liveness or startup probe, and not only a readiness probe',
  async t => {
    t.same(
      probedContainers(pod).map(({ container, status }) => [container.name, status?.restartCount]),
      [
        ['proxy', 2],
        ['cart', undefined],
      ],
    );
  },
);

t.test('the evidence lists the Node, the probes, the last terminations and the probe messages', async t => {
  t.same(
    [...linesOfProbes(pod, reader)],
    [
      'on Node worker-1',
      'startup probe of container proxy: TCP :1, every 10s, timeout 1s, 3 failures',
      'liveness probe of container cart: a command, every 10s, timeout 1s, 3 failures',
      'container cart terminated at 2026-01-01T11:00:00Z with exit code 143; SIGTERM: the container was asked to terminate',
      '2026-01-01T11:59:00Z (1 time) Liveness probe failed: exit 1',
    ],
  );
});
