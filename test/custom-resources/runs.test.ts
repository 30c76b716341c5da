import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import bundle from '../../checks/index.ts';
import { formatRef } from '../../src/resources/to-ref.ts';
import { parseOptions } from '../../src/runner/parse-options.ts';
import { plan } from '../../src/runner/plan.ts';
import { register } from '../../src/runner/registry.ts';
import { run } from '../../src/runner/run.ts';
import { defineCheck, defineResource } from '../../src/sdk/index.ts';
import { defaultSettings } from '../../src/sdk/settings.ts';
import { fixture } from '../../src/sources/fixture.ts';
import { runKubefault } from '../run-kubefault.ts';

const old = '2026-01-01T10:00:00Z';
const object = (type: string, name: string, fields: any = {}) => ({
  apiVersion: type.slice(0, type.lastIndexOf('/')),
  kind: type.split('/').at(-1),
  spec: {},
  ...fields,
  metadata: {
    name: name.split('/').at(-1),
    namespace: name.split('/').at(-2),
    creationTimestamp: old,
    generation: 1,
    ...fields.metadata,
  },
});
const condition = (type: string, status: string, more = {}) => ({ type, status, lastTransitionTime: old, ...more });
const notReady = { status: { conditions: [condition('Ready', 'False')] } };
const ownedBy = (type: string, name: string, controller = true) => ({
  ownerReferences: [{ ...object(type, name), name, controller }],
});
const node = object('v1/Node', 'worker', {
  status: { conditions: [condition('Ready', 'True')], allocatable: { cpu: '2', memory: '4Gi', pods: '110' } },
});

const waitingFor = (name: string, reason: string, message: string, { spec = {}, metadata = {} } = {}) =>
  object('v1/Pod', name, {
    metadata,
    spec: { nodeName: 'worker', containers: [{ name: 'app', image: 'localhost:1/app' }], ...spec },
    status: {
      phase: 'Pending',
      conditions: [condition('ContainersReady', 'False')],
      containerStatuses: [
        { name: 'app', image: 'localhost:1/app', restartCount: 0, state: { waiting: { reason, message } } },
      ],
    },
  });
const withoutSecret = (name: string, secret: string) =>
  waitingFor(name, 'CreateContainerConfigError', `secret "${secret}" not found`, {
    spec: { containers: [{ name: 'app', envFrom: [{ secretRef: { name: secret } }] }] },
  });
const withoutImage = (name: string, metadata = {}) => waitingFor(name, 'ImagePullBackOff', 'not found', { metadata });
const unschedulable = (name: string, requests: object, spec = {}) =>
  object('v1/Pod', name, {
    spec: { containers: [{ name: 'app', resources: { requests } }], ...spec },
    status: {
      phase: 'Pending',
      conditions: [
        condition('PodScheduled', 'False', {
          reason: 'Unschedulable',
          message: `Insufficient ${Object.keys(requests)}`,
        }),
      ],
    },
  });

/** Runs the checks of workloads. `trees` has the objects of each cause and of its consequences. */
async function examine(objects: any[], { sheets, plugins = [], source = {}, ...options }: any = {}) {
  const checks = ['workload', 'config', 'scheduling', ...plugins.map(({ name }: any) => `${name}:*/*`)];
  const events: any[] = [];
  for await (const event of run({
    plan: plan(register([bundle, ...plugins]), { checks, skip: [], profile: 'all', sheets }),
    source: { ...fixture([node, ...objects]), ...source },
    settings: { ...defaultSettings, customResources: sheets },
    optionsOf: ({ check }) => parseOptions(check, {}),
    bundle: [],
    failOn: 'high',
    timeout: 60_000,
    ...options,
  }))
    events.push(event);
  const findings = events.flatMap(({ result }) => result?.findings ?? []);
  const nameOf = (id: string) => formatRef(findings.find(finding => finding.id === id).on);
  const end = events.at(-1);
  const trees = end.causes.map(({ finding, explains }: any) =>
    [...new Set([finding, ...explains.map((effect: any) => effect.finding)].map(nameOf))].join(' > '),
  );
  return { ...end, findings, trees: trees.toSorted() };
}

const store = object('external-secrets.io/v1/ClusterSecretStore', 'cloud', notReady);
const externalSecret = (name: string) =>
  object('external-secrets.io/v1/ExternalSecret', name, {
    ...notReady,
    spec: { secretStoreRef: { kind: 'ClusterSecretStore', name: 'cloud' } },
  });

t.test('a secret store explains its ExternalSecrets and their Pods, and no other Pod', async t => {
  const { trees, findings } = await examine([
    store,
    externalSecret('shop/db'),
    withoutSecret('shop/web', 'db'),
    withoutSecret('shop/cart', 'other'),
    withoutSecret('bank/web', 'db'),
  ]);
  t.same(trees, ['ClusterSecretStore cloud > ExternalSecret shop/db > Pod shop/web', 'Pod bank/web', 'Pod shop/cart']);
  t.match(
    findings.find(({ id }: any) => id.includes('Pod shop/web')),
    { repair: 'Repair ExternalSecret shop/db first.', look: undefined },
  );
});

t.test('a NodeClass explains only the Pods for which its NodePool could add a Node', async t => {
  const nodeClassRef = { group: 'karpenter.k8s.aws', kind: 'EC2NodeClass', name: 'default' };
  const requirements = [{ key: 'kubernetes.io/arch', operator: 'In', values: ['amd64'] }];
  const { trees } = await examine([
    object('karpenter.k8s.aws/v1/EC2NodeClass', 'default', notReady),
    object('karpenter.sh/v1/NodePool', 'default', {
      ...notReady,
      spec: { limits: { cpu: 50 }, template: { spec: { nodeClassRef, requirements } } },
    }),
    unschedulable('shop/fits', { cpu: '8' }),
    unschedulable('shop/above-limit', { cpu: '64' }),
    unschedulable('shop/arm', { cpu: '1' }, { nodeSelector: { 'kubernetes.io/arch': 'arm64' } }),
    unschedulable('shop/typo', { cpu: '1' }, { nodeSelector: { disk: 'sdd' } }),
  ]);
  t.same(trees, [
    'EC2NodeClass default > NodePool default > Pod shop/fits',
    'Pod shop/above-limit',
    'Pod shop/arm',
    'Pod shop/typo',
  ]);
});

t.test('a device plugin explains the Pods that wait for its GPU', async t => {
  const template = {
    spec: { containers: [{ name: 'app' }], volumes: [{ hostPath: { path: '/var/lib/kubelet/device-plugins' } }] },
  };
  const { trees } = await examine([
    object('apps/v1/DaemonSet', 'gpu/nvidia', { spec: { template }, status: {} }),
    withoutImage('gpu/nvidia-1', ownedBy('apps/v1/DaemonSet', 'nvidia')),
    unschedulable('shop/train', { 'nvidia.com/gpu': '1' }),
    unschedulable('shop/large', { cpu: '8' }),
  ]);
  t.same(trees, ['DaemonSet gpu/nvidia > Pod shop/train', 'Pod shop/large']);
});

t.test('a stopped operator explains its stale objects, and no object that has failed by itself', async t => {
  const kustomization = (name: string, fields: object) =>
    object('kustomize.toolkit.fluxcd.io/v1/Kustomization', name, fields);
  const stale = {
    metadata: { generation: 2 },
    status: { observedGeneration: 1, conditions: [condition('Ready', 'True')] },
  };
  const { trees, exit } = await examine([
    object('apps/v1/Deployment', 'flux/kustomize-controller', { spec: { replicas: 0 }, status: {} }),
    kustomization('flux/a', stale),
    kustomization('flux/b', stale),
    kustomization('flux/c', { status: { conditions: [condition('Ready', 'False', { reason: 'BuildFailed' })] } }),
  ]);
  t.same(trees, [
    'Deployment flux/kustomize-controller > Kustomization flux/a > Kustomization flux/b',
    'Kustomization flux/c',
  ]);
  t.equal(exit, 1);
});

t.test(
  'parts explain their owner, also without controller: true, and not an object of the same name in another group',
  async t => {
    const { causes, findings } = await examine([
      object('a.example.com/v1/Cluster', 'shop/db', notReady),
      object('b.example.com/v1/Cluster', 'shop/db', notReady),
      object('a.example.com/v1/PodSet', 'shop/db', { metadata: ownedBy('a.example.com/v1/Cluster', 'db', false) }),
      withoutImage('shop/db-0', ownedBy('a.example.com/v1/PodSet', 'db')),
    ]);
    t.match(causes, [
      { finding: /image-pull/, explains: [{ finding: /a.example.com$/, relation: 'part' }] },
      { finding: /b.example.com$/ },
    ]);
    t.equal(findings.length, 3);
  },
);

t.test('a Pod of a Rollout is reported on the Rollout, and no command edits its ReplicaSet', async t => {
  const { findings } = await examine([
    withoutImage('shop/web-5f7d-x', {
      ...ownedBy('apps/v1/ReplicaSet', 'web-5f7d'),
      labels: { 'rollouts-pod-template-hash': '5f7d' },
    }),
  ]);
  t.match(findings, [
    {
      on: { kind: 'Rollout', name: 'web', group: 'argoproj.io' },
      fix: undefined,
      advice: /lasting change in Rollout web/,
    },
  ]);
});

t.test('a sheet of a team blocks and links, and a check of a plugin can explain built-in findings', async t => {
  const objects = [
    object('shop.example.com/v1/Database', 'shop/db', { spec: { secret: 'db' }, status: { mode: 'readOnly' } }),
    withoutSecret('shop/web', 'db'),
  ];
  const sheets = [
    { group: 'shop.example.com', kind: 'Database', down: ['status.mode=readOnly'], produces: ['Secret spec.secret'] },
  ];
  t.same((await examine(objects, { sheets })).trees, ['Database shop/db > Pod shop/web']);
  const check = defineCheck({
    version: 1,
    title: 'Databases work',
    severity: 'high',
    profile: 'workloads',
    reference: 'https://example.com',
    subject: defineResource<any>()({
      id: 'shop.example.com/v1/Database',
      plural: 'databases',
      namespaced: true,
      custom: true,
    }),
    messages: { down: 'is down' },
    explains: { 'config/secret-reference-broken': 'related' },
    examine: (database, { report }) =>
      report('down', {}, { supplies: () => [{ kind: 'Secret', namespace: 'shop', name: database.spec.secret }] }),
  });
  const plugins = [{ name: 'acme', version: '1', sdk: 1, checks: { 'db/down': check } }];
  t.same((await examine(objects, { plugins })).trees, ['Database shop/db > Pod shop/web']);
  t.match((await examine(objects, { sheets: [{ ...sheets[0], kind: 'Databse' }] })).notes, [
    /sheet for Databse.shop.example.com; the nearest is Database/,
  ]);
});

t.test('a refused kind blocks only if a sheet of the team names it', async t => {
  const objects = [
    store,
    object('a.example.com/v1/Queue', 'shop/a'),
    object('helm.toolkit.fluxcd.io/v2/HelmRelease', 'shop/a'),
  ];
  const whole = fixture([node, ...objects]);
  const refusing = (reason: string) => ({
    collect: async (resource: any, request: any) => ({
      ...(await whole.collect(resource, request)),
      ...(resource.custom && { objects: [], gap: { of: resource.id, reason, detail: 'refused' } }),
    }),
  });
  const source = refusing('forbidden');
  const { exit, notes } = await examine(objects, { source });
  t.equal(exit, 0);
  t.match(
    notes.filter((note: string) => note.includes('custom')),
    { length: 1, 0: /may not list queues.a.example.com, clustersecretstores.external-secrets.io, / },
  );
  t.equal((await examine(objects, { source, sheets: [{ group: 'a.example.com' }] })).exit, 3);
  t.equal(
    (await examine(objects, { source, failOn: 'medium' })).exit,
    3,
    'as in version 0.1.1, because of the HelmRelease',
  );
  t.equal((await examine(objects, { source: refusing('timeout') })).exit, 3);
});

t.test(
  'findings of version 0.1.1 keep their ids, and a gate of that version does not block on later kinds',
  async t => {
    const certificate = object('cert-manager.io/v1/Certificate', 'shop/tls', {
      ...notReady,
      metadata: ownedBy('networking.k8s.io/v1/Ingress', 'web'),
    });
    t.match((await examine([certificate])).findings, [
      { id: 'workload/custom-resource-not-ready | Ingress shop/web | notReady' },
    ]);
    const rollout = object('argoproj.io/v1alpha1/Rollout', 'shop/web', { status: { phase: 'Degraded' } });
    t.equal((await examine([rollout])).exit, 1);
    t.equal((await examine([rollout], { pin: '0.1.1' })).exit, 0);
  },
);

t.test('--grace also shortens the deadline of a rule', async t => {
  const conditions = [condition('Ready', 'False', { lastTransitionTime: '2026-01-01T11:55:00Z' })];
  const certificate = object('cert-manager.io/v1/Certificate', 'shop/tls', { status: { conditions } });
  t.match(await examine([certificate]), { exit: 0, findings: [{ message: 'progressing', state: 'unsettled' }] });
  t.match(await examine([certificate], { grace: 60_000 }), { exit: 1, findings: [{ message: 'notReady' }] });
});

t.test('an invalid rule is refused with its place', async t => {
  const config = join(t.testdir({}), 'kubefault.config.yaml');
  writeFileSync(config, 'customResources:\n  - group: a.example.com\n    down: [phase=Failed]\n');
  t.match(await runKubefault(['rbac', '-c', config]), {
    exit: 2,
    stderr: /yaml:3:12.*must be a rule such as "Ready=False".*found "phase=Failed"/s,
  });
});
