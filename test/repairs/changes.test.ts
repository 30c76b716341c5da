import t from 'tap';
import { remedyTexts } from '../../src/reporters/remedy-lines.ts';
import { Event, Pod, Service } from '../../src/resources/index.ts';
import type { AnyCheck } from '../../src/sdk/check.ts';
import { isReady } from '../../src/sdk/pods.ts';
import { fixture, fixtureNow } from '../../src/sources/fixture.ts';
import { withHistory } from '../../src/sources/recording/with-history.ts';
import { readyNode, runChecks } from '../runner/run-checks.ts';

const ago = (minutes: number) => new Date(Date.parse(fixtureNow) - minutes * 60_000).toISOString();
const ownedBy = (kind: string, name: string) => [{ apiVersion: 'apps/v1', kind, name, controller: true }];
const written = (manager: string, minutes: number) => ({ manager, time: ago(minutes), fieldsV1: { 'f:spec': {} } });
const template = (container: object) => ({ spec: { containers: [{ name: 'web', image: 'web:1', ...container }] } });
const cpu = (amount: string) => ({ resources: { requests: { cpu: amount } } });

const workload = (kind = 'Deployment', metadata = {}, spec = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: {
    name: 'web',
    namespace: 'shop',
    creationTimestamp: ago(9_999),
    managedFields: [written('kubectl-set', 2)],
    ...metadata,
  },
  spec,
  status: {},
});

const pod = (name: string, ownerReferences: object, labels: object, isReady: boolean) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'shop', ownerReferences, labels },
  spec: { containers: [{ name: 'web' }] },
  status: { conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }] },
});

/** A ReplicaSet with one Pod. If `isReady` is undefined, the ReplicaSet has no Pod. */
function revision(number: number, container: object, isReady?: boolean, minutes = 2) {
  const name = `web-r${number}`;
  const annotations = { 'deployment.kubernetes.io/revision': String(number) };
  const metadata = {
    name,
    namespace: 'shop',
    annotations,
    creationTimestamp: ago(minutes),
    ownerReferences: ownedBy('Deployment', 'web'),
  };
  const pods =
    isReady === undefined
      ? []
      : [pod(`${name}-a`, ownedBy('ReplicaSet', name), { 'pod-template-hash': `r${number}` }, isReady)];
  return [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata, spec: { template: template(container) }, status: {} },
    ...pods,
  ];
}

const check = (more: Partial<AnyCheck>): AnyCheck => ({
  version: 1,
  title: 'Every object is well',
  severity: 'high',
  profile: 'workloads',
  reference: 'https://kubernetes.io/',
  subject: Pod,
  enriches: [Event],
  messages: { bad: 'is bad' },
  examine: (object: any, { report }) =>
    isReady(object) ? undefined : report('bad', { container: 'web' }, { since: ago(1) }),
  ...more,
});

async function linesOf(objects: readonly any[], more: Partial<AnyCheck>, earlier?: readonly any[]) {
  const cluster = fixture([readyNode, ...objects]);
  const source = earlier ? withHistory(cluster, fixture(earlier)) : cluster;
  const allowed = new Set(['api', 'events', ...(earlier ? (['history'] as const) : [])] as const);
  const events = await runChecks(
    { 'workload/x': check(more) },
    { source, connection: { context: 'lab' } },
    { allowed },
  );
  const findings = events.flatMap(event => (event.type === 'check' ? event.result.findings : []));
  return findings.flatMap(finding => remedyTexts(finding, fixtureNow));
}

const fields = ['resources', 'container.env'];
const undo = (to: number) => `fix: kubectl rollout undo deployment/web -n shop --to-revision=${to} --context lab`;
const good = revision(1, cpu('10m'), true, 9_999);
const bad = revision(2, cpu('100'), false);

t.test('a change that touches the problem is undone', async t => {
  t.same(await linesOf([workload(), ...good, ...bad], { fields }), [
    'changed 2m ago by kubectl-set, revision 1 to 2: requests.cpu 10m to 100. Revision 1 is still Ready',
    undo(1),
  ]);
  t.same(
    await linesOf(
      [
        workload(),
        ...good,
        ...revision(2, cpu('200'), undefined, 5),
        ...revision(3, { ...cpu('100'), args: ['a'] }, false),
      ],
      { fields },
    ),
    [
      'changed 2m ago by kubectl-set, revision 1 to 3: requests.cpu 10m to 100, args set to ["a"]. Revision 1 is still Ready',
      'warning: Also undoes the other changes since revision 1.',
      undo(1),
    ],
  );
  t.match(await linesOf([workload(), ...revision(1, cpu('10m'), undefined, 9_999), ...bad], { fields }), [
    /10m to 100$/,
    undo(1),
  ]);
});

t.test('the manager of the earlier revision is not named for a change that left no entry', async t => {
  const created = workload('Deployment', { managedFields: [written('helm', 2.5)] });
  t.match(await linesOf([created, ...revision(1, cpu('10m'), true, 2.5), ...bad], { fields }), [/^changed 2m ago, /]);
});

t.test('no undo is offered without proof', async t => {
  const event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: 'e', namespace: 'shop' },
    reason: 'BackOff',
    involvedObject: { kind: 'Pod', name: 'web-r1-a' },
  };
  const scaledDown = revision(1, cpu('10m'), undefined, 9_999);
  for (const [name, objects, count] of [
    [
      'the change touches another field',
      [workload(), ...good, ...revision(2, { ...cpu('0.01'), image: 'web:2' }, false)],
      1,
    ],
    ['the first revision fails', [workload('Deployment', { managedFields: [] }), ...bad], 0],
    ['the earlier revision fails alike', [workload(), ...revision(1, cpu('99'), false, 9), ...bad], 1],
    ['events show that the earlier revision failed', [workload(), ...scaledDown, ...bad, event], 1],
    ['the revision has worked for days', [workload(), ...scaledDown, ...revision(2, cpu('100'), false, 5_000)], 0],
    ['the Deployment is paused', [workload('Deployment', {}, { paused: true }), ...good, ...bad], 1],
  ] as const) {
    const lines = await linesOf(objects, { fields });
    t.same([lines.length, lines.filter(line => line.startsWith('changed ')).length], [count, count], name);
  }
});

t.test('masked values stay masked', async t => {
  const env = (...values: string[]) => ({ env: values.map((value, i) => ({ name: `V${i}`, value })) });
  for (const [before, after, text] of [
    [env('old'), env('new'), 'env[V0].value (masked)'],
    [env('old', 'same'), env('new', 'same'), 'env[*].value (masked)'],
    [env('old', 'gone'), env('old'), 'env[V1].value (masked) removed'],
  ] as const)
    t.same(await linesOf([workload(), ...revision(1, before, true, 99), ...revision(2, after, false)], { fields }), [
      `changed 2m ago by kubectl-set, revision 1 to 2: ${text}. Revision 1 is still Ready`,
      undo(1),
    ]);
});

t.test('the undo of a StatefulSet deletes the Pod that blocks', async t => {
  const owner = ownedBy('StatefulSet', 'web');
  const stored = (number: number, amount: string, minutes: number) => ({
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: { name: `web-r${number}`, namespace: 'shop', creationTimestamp: ago(minutes), ownerReferences: owner },
    revision: number,
    data: {
      spec: { template: { $patch: 'replace', ...template({ ...cpu(amount), env: [{ name: 'A', value: amount }] }) } },
    },
  });
  const pods = [1, 2].map(number =>
    pod(`web-${number}`, owner, { 'controller-revision-hash': `web-r${number}` }, number === 1),
  );
  t.same(await linesOf([workload('StatefulSet'), stored(1, '1', 99), stored(2, '100', 2), ...pods], { fields }), [
    'changed 2m ago by kubectl-set, revision 1 to 2: requests.cpu 1 to 100. Revision 1 is still Ready',
    'warning: Replaces the Pods of revision 2.',
    'fix: kubectl rollout undo statefulset/web -n shop --to-revision=1 --context lab && kubectl delete pod web-2 -n shop --context lab',
  ]);

  const revisions = [stored(1, '1', 99), stored(2, '100', 9), stored(3, '2', 2)];
  const broken = pods.slice(1);
  t.same(
    await linesOf([workload('StatefulSet'), ...revisions, ...broken], { fields }),
    [
      'changed 2m ago by kubectl-set, revision 2 to 3: requests.cpu 100 to 2',
      'warning: Replaces the failing Pods of revision 2. A StatefulSet does not update a Pod that is not Ready.',
      'fix: kubectl delete pod web-2 -n shop --context lab',
    ],
    'the template is already corrected',
  );
  const heldBack = workload('StatefulSet', {}, { updateStrategy: { rollingUpdate: { partition: 3 } } });
  t.notMatch(
    (await linesOf([heldBack, ...revisions, ...broken], { fields })).join(),
    'fix:',
    'a partition holds the Pod back',
  );
});

const service = (selector: object, metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: {
    name: 'web',
    namespace: 'shop',
    creationTimestamp: ago(99),
    managedFields: [written('kubectl-edit', 3)],
    ...metadata,
  },
  spec: { selector, type: 'ClusterIP' },
  status: {},
});

t.test('other objects are compared with the last apply, or with an earlier recording', async t => {
  const applied = (text: string) => ({ annotations: { 'kubectl.kubernetes.io/last-applied-configuration': text } });
  const ofService = { subject: Service, fields: ['selector'] };
  const restore = [
    'warning: Writes back the whole of spec.selector.',
    `fix: kubectl patch service/web -n shop --type=json -p '[{"op":"add","path":"/spec/selector","value":{"app":"web"}}]' --context lab`,
  ];
  t.same(await linesOf([service({ app: 'web', a: 'b' }, applied('{"spec":{"selector":{"app":"web"}}}'))], ofService), [
    'changed 3m ago by kubectl-edit, after the last kubectl apply: selector.a set to b',
    ...restore,
  ]);
  t.same(await linesOf([service({ app: 'wob' })], ofService, [service({ app: 'web' })]), [
    'changed 3m ago by kubectl-edit, after the earlier recording: selector.app web to wob',
    ...restore,
  ]);
  for (const text of [
    '{',
    'null',
    `{"spec":${'['.repeat(300)}${']'.repeat(300)}}`,
    '{"spec":{"selector":{"app":"wob"}}}',
  ])
    t.same(await linesOf([service({ app: 'wob' }, applied(text))], ofService), ['changed 3m ago by kubectl-edit']);
  t.same(await linesOf([service({}, { managedFields: [written('kubectl-edit', 60)] })], ofService), []);
});

t.test('the report names the tool that would revert a patch', async t => {
  const helm = { annotations: { 'meta.helm.sh/release-name': 'shop' } };
  for (const [metadata, tool, place] of [
    [helm, 'Helm', 'the values or the chart of release shop'],
    [
      { ...helm, labels: { 'helm.toolkit.fluxcd.io/name': 'a', 'helm.toolkit.fluxcd.io/namespace': 'b' } },
      'Flux',
      'the values of HelmRelease b/a',
    ],
    [{ labels: { 'kustomize.toolkit.fluxcd.io/name': 'a' } }, 'Flux', 'the source of Kustomization a'],
    [
      { annotations: { 'argocd.argoproj.io/tracking-id': 'a:/Service:shop/web' } },
      'Argo CD',
      'the source of Application a',
    ],
    [{ managedFields: [written('argocd-controller', 99)] }, 'Argo CD', 'the source of its Application'],
    [{ ownerReferences: ownedBy('Kafka', 'a') }, 'An operator', 'Kafka a'],
  ] as const)
    t.same(await linesOf([service({}, { managedFields: [], ...metadata })], { subject: Service }), [
      `${tool} manages Service shop/web, and would revert a patch. Make the lasting change in ${place}.`,
    ]);
});
