import { join } from 'node:path';
import t from 'tap';
import builtin from '../../checks/index.ts';
import type { Source } from '../../src/evidence/source.ts';
import type { AnyObject } from '../../src/evidence/table.ts';
import { packageRoot } from '../../src/package-root.ts';
import { ClusterRole, ClusterRoleBinding, EndpointSlice, Role, RoleBinding } from '../../src/resources/index.ts';
import { formatRef, toRef } from '../../src/resources/to-ref.ts';
import type { Profile } from '../../src/results/event.ts';
import { parseOptions } from '../../src/runner/parse-options.ts';
import { allowedByDefault } from '../../src/runner/plan.ts';
import { fixture, fixtureNow } from '../../src/sources/fixture.ts';
import { openSnapshot } from '../../src/sources/recording/snapshot.ts';
import { runChecks } from '../runner/run-checks.ts';
import { answerOfNode } from './answers-of-nodes.ts';
import { isFound, isHealthy } from './assertions.ts';
import { ClusterBuilder } from './cluster-builder.ts';
import type { ClusterKind, Fault } from './kind.ts';
import { idleAutoMode } from './kinds/eks.ts';
import { kinds } from './kinds/index.ts';

const version = 'v1.34.3';

/** The answers of a healthy API server, by id of the document. */
const answers: Readonly<Record<string, object>> = {
  readyz: { text: '[+]ping ok\n[+]etcd ok\nreadyz check passed' },
  livez: { text: '[+]ping ok\n[+]etcd ok\nlivez check passed' },
  metrics: {
    text: 'apiserver_storage_size_bytes 4.2e+07\netcd_request_duration_seconds_bucket{operation="update",le="+Inf"} 10',
  },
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

/** An API server creates some objects itself. This recording has them from a real API server. */
const recording = await openSnapshot({ path: join(packageRoot, 'clusters/scenarios/selector-typo/recording.tar.gz') });
const ofApiServer = new Map<string, readonly AnyObject[]>();
for (const resource of [ClusterRole, ClusterRoleBinding, Role, RoleBinding, EndpointSlice]) {
  const { objects } = await recording.collect(resource, { keeps: new Set() });
  const isOfApiServer = ({ metadata }: AnyObject): boolean =>
    metadata.name === 'kubernetes' || metadata.labels?.['kubernetes.io/bootstrapping'] === 'rbac-defaults';
  ofApiServer.set(resource.id, objects.filter(isOfApiServer));
}

/** The objects as a cluster without events, whose API server is healthy. */
function sourceOf(objects: readonly any[]): Source {
  const source = fixture([{ kind: 'Cluster', metadata: { name: 'cluster' }, version }, ...objects]);
  const collect: Source['collect'] = async (resource, request) => {
    const list = await source.collect(resource, request);
    const all = [...(ofApiServer.get(resource.id) ?? []), ...list.objects];
    return { ...list, objects: [...new Map(all.map(object => [formatRef(toRef(object)), object])).values()] };
  };
  const read: Source['read'] = request => {
    const { document, key } = request;
    const answer = answers[document.id] ?? answerOfNode(document.id, key, objects);
    return fixture(answer ? [{ kind: 'Document', document: document.id, key, ...answer }] : []).read(request);
  };
  return { ...source, collect, read };
}

async function examine(
  { build }: ClusterKind,
  profile: Profile,
  fault?: Fault,
  allowed = allowedByDefault,
): Promise<any> {
  const cluster = new ClusterBuilder({ version, now: Date.parse(fixtureNow) });
  build(cluster);
  fault?.inject(cluster);
  const events = await runChecks(
    builtin.checks,
    { source: sourceOf(cluster.objects()), optionsOf: ({ check }) => parseOptions(check), timeout: 60_000 },
    { profile, allowed: new Set(allowed) },
  );
  return { ...events.at(-1), checks: events.flatMap(event => (event.type === 'check' ? event.result : [])) };
}

t.test('kind with its own add-ons has no finding of any severity, because each scenario starts from that', async t => {
  const { checks } = await examine(kinds['kind'] as ClusterKind, 'all');
  t.same(
    checks.flatMap(({ findings }: any) => findings.map(({ id }: any) => id)),
    [],
  );
});

t.test('an empty Node that an autoscaler removes gives no finding', async t => {
  const findingsOf = ({ checks }: any): string[] =>
    checks.flatMap(({ findings }: any) => findings.map(({ id }: any) => id));
  const eks = kinds['eks'] as ClusterKind;
  const before = findingsOf(await examine(eks, 'all'));
  for (const key of ['ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted']) {
    const build = (cluster: ClusterBuilder): void => {
      cluster.node('leaving', {
        spec: { taints: [{ key, effect: 'NoSchedule' }] },
        info: { kubeletVersion: `${version}-eks-ecaa3a6` },
      });
      eks.build(cluster);
      cluster.lose('leaving');
    };
    const result = await examine({ ...eks, build }, 'all');
    isHealthy(t, 'all', result);
    t.same(findingsOf(result), before, key);
  }
});

t.test('EKS Auto Mode is healthy without Nodes, unless a Pod waits', async t => {
  const idle = { ...(kinds['eks'] as ClusterKind), build: idleAutoMode };
  isHealthy(t, 'all', await examine(idle, 'all'));
  const build = (cluster: ClusterBuilder): void => {
    idleAutoMode(cluster);
    cluster.ignoredPod('default', 'web');
  };
  t.not((await examine({ ...idle, build }, 'platform')).exit, 0);
});

t.test('outside of kubeadm, a run that may read Nodes, metrics and etcd decides every check', async t => {
  const allowed = [...allowedByDefault, 'node-proxy', 'node-access', 'metrics', 'exec'] as const;
  for (const name of [
    'aks',
    'eks',
    'gkeStandard',
    'k0s',
    'k3s',
    'kops',
    'microk8s',
    'openshiftOvn',
    'rke2',
    'talosDefault',
    'vcluster',
  ])
    await t.test(name, async t =>
      isHealthy(t, 'platform', await examine(kinds[name] as ClusterKind, 'platform', undefined, allowed)),
    );
});

for (const kind of Object.values(kinds))
  t.test(kind.title, async t => {
    for (const profile of ['platform', 'all'] as const) isHealthy(t, profile, await examine(kind, profile));
    for (const [part, fault] of Object.entries(kind.faults)) isFound(t, part, fault, await examine(kind, 'all', fault));
  });
