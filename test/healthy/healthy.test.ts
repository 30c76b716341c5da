import t from 'tap';
import builtin from '../../checks/index.ts';
import type { Source } from '../../src/evidence/source.ts';
import type { Profile } from '../../src/results/event.ts';
import { parseOptions } from '../../src/runner/parse-options.ts';
import { fixture, fixtureNow } from '../../src/sources/fixture.ts';
import { runChecks } from '../runner/run-checks.ts';
import { isFound, isHealthy } from './assertions.ts';
import { ClusterBuilder } from './cluster-builder.ts';
import type { ClusterKind, Fault } from './kind.ts';
import { kinds } from './kinds/index.ts';

const version = 'v1.34.3';

/** The answers of a healthy API server, by id of the document. */
const answers: Readonly<Record<string, object>> = {
  readyz: { text: '[+]ping ok\n[+]etcd ok\nreadyz check passed' },
  livez: { text: '[+]ping ok\n[+]etcd ok\nlivez check passed' },
  events: { json: { items: [] } },
  certificate: {
    json: {
      subject: 'kube-apiserver',
      issuer: 'kubernetes',
      names: ['kubernetes', 'kubernetes.default.svc', '10.96.0.1'],
      begins: '2025-10-10T12:00:00.000Z',
      ends: '2026-10-10T12:00:00.000Z',
    },
  },
};

/** The objects as a cluster without events, whose API server is healthy. */
function sourceOf(objects: readonly any[]): Source {
  const read: Source['read'] = request => {
    const { document, key } = request;
    const answer = answers[document.id];
    return fixture(answer ? [{ kind: 'Document', document: document.id, key, ...answer }] : []).read(request);
  };
  return { ...fixture([{ kind: 'Cluster', metadata: { name: 'cluster' }, version }, ...objects]), read };
}

async function examine({ build }: ClusterKind, profile: Profile, fault?: Fault): Promise<any> {
  const cluster = new ClusterBuilder({ version, now: Date.parse(fixtureNow) });
  build(cluster);
  fault?.inject(cluster);
  const events = await runChecks(
    builtin.checks,
    { source: sourceOf(cluster.objects()), optionsOf: ({ check }) => parseOptions(check), timeout: 60_000 },
    { profile },
  );
  return { ...events.at(-1), checks: events.flatMap(event => (event.type === 'check' ? event.result : [])) };
}

for (const kind of Object.values(kinds))
  t.test(kind.title, async t => {
    for (const profile of ['platform', 'all'] as const) isHealthy(t, profile, await examine(kind, profile));
    for (const [part, fault] of Object.entries(kind.faults)) isFound(t, part, fault, await examine(kind, 'all', fault));
  });
