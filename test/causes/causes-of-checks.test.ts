import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseAllDocuments } from 'yaml';
import bundle from '../../checks/index.ts';
import { packageRoot } from '../../src/package-root.ts';
import type { Cause } from '../../src/results/cause.ts';
import { parseOptions } from '../../src/runner/parse-options.ts';
import { fixture } from '../../src/sources/fixture.ts';
import type { RawObject } from '../../src/sources/raw-object.ts';
import { runChecks } from '../runner/run-checks.ts';

/** The trees of causes that these checks find in a cluster of YAML documents. */
async function causesIn(cluster: string, checks: readonly string[]): Promise<readonly Cause[]> {
  const objects = parseAllDocuments(cluster).map(document => document.toJS() as RawObject);
  const source = fixture(objects);
  const events = await runChecks(bundle.checks, { source, optionsOf: ({ check }) => parseOptions(check) }, { checks });
  return events.flatMap(event => (event.type === 'end' ? event.causes : []));
}

/** The check whose finding explains the finding of `effect`; undefined for a finding that is a cause itself. */
async function causeOf(effect: string, others: readonly string[], cluster: string): Promise<string | undefined> {
  const causes = await causesIn(cluster, [effect, ...others]);
  const all = causes.flatMap(({ finding, explains }) => [{ finding, by: undefined }, ...explains]);
  t.same(
    [...new Set(all.map(({ finding }) => checkOf(finding)))].toSorted(),
    [effect, ...others].toSorted(),
    'each finds something',
  );
  const by = all.find(({ finding }) => checkOf(finding) === effect)?.by;
  return by && checkOf(by);
}

const checkOf = (finding: string): string => finding.split(' | ')[0] ?? '';

const node = (name: string, taints: readonly string[], ready = 'True', labels = ''): string => `
apiVersion: v1
kind: Node
metadata: { name: ${name}, creationTimestamp: '2025-12-01T00:00:00Z', labels: { ${labels} } }
spec:
  taints: [${taints.map(taint => `{ key: ${taint}, effect: NoSchedule, timeAdded: '2026-01-01T10:00:00Z' }`).join(', ')}]
status:
  allocatable: { cpu: '4', memory: 8Gi, pods: '110' }
  conditions: [{ type: Ready, status: '${ready}', lastTransitionTime: '2026-01-01T10:00:00Z' }]
---`;

const unreachable = 'node.kubernetes.io/unreachable';
const waitingPod = `
apiVersion: v1
kind: Pod
metadata: { name: web-1, namespace: shop, creationTimestamp: '2026-01-01T11:00:00Z' }
spec: { containers: [{ name: web, image: 'lab/box:1' }] }
status:
  phase: Pending
  conditions:
    - { type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-01-01T11:00:00Z' }
`;

const failedMount = (message: string): string => `
apiVersion: v1
kind: Pod
metadata: { name: web-1, namespace: shop, uid: uid-1 }
spec:
  nodeName: a
  containers: [{ name: web, image: 'lab/web:1' }]
  volumes: [{ name: data, hostPath: { path: /data, type: Directory } }]
status:
  phase: Pending
  containerStatuses: [{ name: web, state: { waiting: { reason: ContainerCreating } } }]
---
kind: Document
document: events
key: { kind: Pod, namespace: shop, name: web-1 }
json:
  items:
    - type: Warning
      reason: FailedMount
      message: 'MountVolume.SetUp failed for volume "data" : ${message}'
      involvedObject: { kind: Pod, uid: uid-1 }
      count: 40
      firstTimestamp: '2026-01-01T11:00:00Z'
      lastTimestamp: '2026-01-01T11:59:00Z'
`;

t.test('a lost Node explains only the taint that its loss caused', async t => {
  const causeWith = (taints: readonly string[]): Promise<string | undefined> =>
    causeOf(
      'scheduling/untolerated-taint',
      ['node/heartbeat-lost', 'scheduling/no-schedulable-nodes'],
      node('lost', taints, 'Unknown') + waitingPod,
    );
  t.equal(await causeWith([unreachable]), 'node/heartbeat-lost');
  t.equal(await causeWith([unreachable, 'dedicated']), 'scheduling/no-schedulable-nodes');
});

t.test('a lost Node that is reserved for other Pods does not explain an unschedulable Pod', async t => {
  const full = node('full', []).replace("cpu: '4'", "cpu: '0'");
  const pod = waitingPod.replace("image: 'lab/box:1'", "image: 'lab/box:1', resources: { requests: { cpu: '1' } }");
  const causeWith = (taints: readonly string[]): Promise<string | undefined> =>
    causeOf('scheduling/insufficient-resources', ['node/heartbeat-lost'], full + node('lost', taints, 'Unknown') + pod);
  t.equal(await causeWith([unreachable]), 'node/heartbeat-lost');
  t.equal(await causeWith([unreachable, 'dedicated']), undefined);
});

t.test('the outage of a zone explains the loss of its own Nodes', async t => {
  const zone = (name: string): string => `topology.kubernetes.io/zone: ${name}`;
  const outage = ['a1', 'a2'].map(name => node(name, [unreachable], 'Unknown', zone('a'))).join('');
  const healthy = ['b1', 'b2'].map(name => node(name, [], 'True', zone('b'))).join('');
  const lost = node('b3', [unreachable], 'Unknown', zone('b')).replace(/---$/, '');
  const causes = await causesIn(outage + healthy + lost, ['node/zone-outage', 'node/heartbeat-lost']);
  t.same(
    causes.map(({ finding, explains }) => [finding.split(' | ')[1], explains.length]),
    [
      ['Cluster cluster', 2],
      ['Node b3', 0],
    ],
  );
});

t.test('a lost Node does not explain a FailedMount on another Node, not even through missing checks', async t => {
  const lost = node('lost', [unreachable], 'Unknown');
  t.equal(
    await causeOf('storage/mount-failed', ['node/heartbeat-lost'], lost + node('a', []) + failedMount('access denied')),
    undefined,
  );
});

t.test('a missing cluster ConfigMap does not explain another missing ConfigMap', async t => {
  const causeWith = (configMap: string): Promise<string | undefined> =>
    causeOf(
      'config/configmap-reference-broken',
      ['access/root-ca-configmap-missing'],
      `${node('a', [])}
apiVersion: v1
kind: Namespace
metadata: { name: shop, creationTimestamp: '2026-01-01T09:00:00Z' }
status: { phase: Active }
---
kind: Cluster
metadata: { name: cluster }
version: v1.34.0
---
apiVersion: v1
kind: Pod
metadata: { name: web-1, namespace: shop, creationTimestamp: '2026-01-01T11:00:00Z' }
spec:
  nodeName: a
  containers: [{ name: web, image: 'lab/box:1', envFrom: [{ configMapRef: { name: ${configMap} } }] }]
status:
  phase: Pending
  containerStatuses: [{ name: web, state: { waiting: { reason: CreateContainerConfigError } } }]
`,
    );
  t.equal(await causeWith('kube-root-ca.crt'), 'access/root-ca-configmap-missing');
  t.equal(await causeWith('settings'), undefined);
});

t.test('a ResourceQuota explains the refusal that names it', async t => {
  const causeWith = (message: string): Promise<string | undefined> =>
    causeOf(
      'workload/replica-creation-blocked',
      ['capacity/quota-exceeded'],
      `${node('a', [])}
apiVersion: v1
kind: ResourceQuota
metadata: { name: compute, namespace: shop }
spec: { hard: { pods: '1' } }
status: { hard: { pods: '1' }, used: { pods: '1' } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop, generation: 1 }
spec: { replicas: 2, template: { spec: { containers: [{ name: web, image: 'lab/box:1' }] } } }
status:
  observedGeneration: 1
  replicas: 1
  conditions:
    - type: ReplicaFailure
      status: 'True'
      reason: FailedCreate
      lastTransitionTime: '2026-01-01T11:00:00Z'
      message: '${message}'
`,
    );
  t.equal(await causeWith('exceeded quota: compute, requested: pods=1, used: pods=1'), 'capacity/quota-exceeded');
  t.equal(await causeWith('violates PodSecurity "restricted:latest"'), undefined);
});

t.test('DiskPressure on a Node explains only a mount that lacks space', async t => {
  const causeWith = (message: string): Promise<string | undefined> =>
    causeOf(
      'storage/mount-failed',
      ['node/disk-pressure'],
      `${node('a', []).replace('conditions: [', "conditions: [{ type: DiskPressure, status: 'True', lastTransitionTime: '2026-01-01T10:00:00Z' }, ")}${failedMount(message)}`,
    );
  t.equal(await causeWith('no space left on device'), 'node/disk-pressure');
  t.equal(await causeWith('hostPath type check failed: /data is not a directory'), undefined);
});

t.test('Pods that are not Ready explain a HorizontalPodAutoscaler without their metrics', async t => {
  const causeWith = (message: string): Promise<string | undefined> =>
    causeOf(
      'rollout/hpa-inactive',
      ['workload/readiness-failing'],
      `${node('a', [])}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web, namespace: shop, creationTimestamp: '2026-01-01T09:00:00Z' }
spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }
status:
  conditions:
    - { type: AbleToScale, status: 'True', reason: SucceededGetScale }
    - type: ScalingActive
      status: 'False'
      reason: FailedGetResourceMetric
      lastTransitionTime: '2026-01-01T11:00:00Z'
      message: 'the HPA was unable to compute the replica count: failed to get cpu utilization: ${message}'
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec: { replicas: 1, selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: web } } } }
---
apiVersion: v1
kind: Pod
metadata:
  name: web-5f-1
  namespace: shop
  labels: { app: web, pod-template-hash: 5f }
  ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web-5f, controller: true }]
spec: { nodeName: a, containers: [{ name: web, image: 'lab/box:1' }] }
status:
  phase: Running
  conditions: [{ type: Ready, status: 'False', lastTransitionTime: '2026-01-01T10:00:00Z' }]
  containerStatuses: [{ name: web, ready: false, state: { running: { startedAt: '2026-01-01T10:00:00Z' } } }]
`,
    );
  t.equal(
    await causeWith('did not receive metrics for targeted pods (pods might be unready)'),
    'workload/readiness-failing',
  );
  t.equal(await causeWith('missing request for cpu in container web of Pod web-5f-1'), undefined);
});

t.test('a lack of schedulable Nodes does not explain a DNS Pod that is already scheduled', async t => {
  const causeWith = (spec: string): Promise<string | undefined> =>
    causeOf(
      'dns/coredns-pending',
      ['scheduling/no-schedulable-nodes'],
      `${node('a', ['dedicated'])}
apiVersion: v1
kind: Pod
metadata: { name: coredns-1, namespace: kube-system, labels: { k8s-app: kube-dns }, creationTimestamp: '2026-01-01T11:00:00Z' }
spec: { ${spec} containers: [{ name: coredns, image: 'lab/coredns:1' }] }
status: { phase: Pending }
`,
    );
  t.equal(await causeWith(''), 'scheduling/no-schedulable-nodes');
  t.equal(await causeWith('nodeName: a,'), undefined);
});

const fixtureOf = (check: string, name: string): string =>
  readFileSync(join(packageRoot, 'checks', check, 'fixtures', `${name}.yaml`), 'utf8');

/** The objects of the causes that explain something, with the number of their effects. */
const rootsIn = async (cluster: string, checks: readonly string[]) =>
  (await causesIn(cluster, checks))
    .filter(({ explains }) => explains.length > 0)
    .map(({ finding, explains }) => `${finding.split(' | ')[1]}: ${explains.length}`)
    .toSorted();

t.test('one Node or one policy that stops several workloads is one cause', async t => {
  for (const [check, roots] of Object.entries({
    'network/pod-sandbox-failed': ['Node worker-1: 2'],
    'storage/mount-failed': ['Node worker-1: 2'],
    'workload/replica-creation-blocked': [
      'ValidatingAdmissionPolicy labels: 2',
      'ValidatingWebhookConfiguration signed: 2',
    ],
  }))
    t.same(await rootsIn(fixtureOf(check, 'fail-several-workloads'), [check]), roots);
});

t.test('a static Pod explains its silent kubelet if the kubelet saw the Pod fail', async t => {
  const crashed = fixtureOf('etcd/member-unhealthy', 'fail-crashed-before-node-went-silent');
  t.equal(await causeOf('node/heartbeat-lost', ['etcd/member-unhealthy'], crashed), 'etcd/member-unhealthy');
  const withServer = crashed.replaceAll('etcd', 'kube-apiserver');
  const [lost, notReady] = ['node/heartbeat-lost', 'control-plane/component-not-ready'];
  t.equal(await causeOf(lost, [notReady], withServer), notReady);
  t.equal(await causeOf(notReady, [lost], withServer.replace('ready: false', 'ready: true')), lost);
  t.equal(await causeOf(lost, [notReady], crashed.replaceAll('etcd', 'kube-scheduler')), undefined);
});

t.test('a static Pod explains its silent kubelet if the other members of etcd reach the machine', async t => {
  const [lost, logs, notReady] = [
    'node/heartbeat-lost',
    'control-plane/component-error-logs',
    'control-plane/component-not-ready',
  ];
  const refused = fixtureOf(logs, 'fail-etcd-refuses-peers');
  t.equal(await causeOf(lost, [logs], refused), logs);

  const servers = refused
    .split('---\n')
    .filter(part => part.includes('kind: Pod'))
    .join('---\n')
    .replaceAll('etcd', 'kube-apiserver');
  const causeWith = (etcd: string, addresses: string): Promise<string | undefined> =>
    causeOf(
      lost,
      [notReady],
      `${etcd}---\n${servers}---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: kubernetes, namespace: default, labels: { kubernetes.io/service-name: kubernetes } }
endpoints: [{ addresses: [${addresses}] }]`,
    );
  const connected = refused.replace('11:59:55', '11:59:27');
  t.equal(await causeWith(connected, '10.0.0.2'), notReady);
  t.equal(await causeWith(connected, '10.0.0.1, 10.0.0.2'), undefined, 'only the kubelet has stopped');
  t.equal(await causeWith(connected, '192.0.2.1'), undefined, 'the endpoint is a load balancer');
  t.equal(
    await causeWith(refused.replace('connection refused', 'no route to host'), '10.0.0.2'),
    undefined,
    'the machine is lost',
  );
});

t.test('a DaemonSet that fails in the same way on several Nodes is one cause', async t => {
  const agent = (daemonSet: string, onNode: string): string => `
apiVersion: v1
kind: Pod
metadata:
  name: ${daemonSet}-${onNode}
  namespace: shop
  ownerReferences: [{ apiVersion: apps/v1, kind: DaemonSet, name: ${daemonSet}, controller: true }]
spec: { nodeName: ${onNode}, containers: [{ name: agent, image: 'lab/box:1' }] }
status:
  phase: Pending
  conditions: [{ type: ContainersReady, status: 'False', lastTransitionTime: '2026-01-01T11:00:00Z' }]
  containerStatuses: [{ name: agent, state: { waiting: { reason: CreateContainerError, message: no command } } }]
`;
  const cluster = [agent('logs', 'a'), agent('logs', 'b'), agent('logs', 'c'), agent('metrics', 'a')].join('---');
  const causes = await causesIn(cluster, ['workload/container-start-error']);
  t.same(
    causes.map(({ explains }) => explains.length),
    [2, 0],
  );
});

t.test('Nodes that lack the Pod of the same DaemonSet are one cause', async t => {
  const cluster = `${node('a', [])}${node('b', [])}
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: kube-proxy, namespace: kube-system }
spec: { template: { spec: { nodeSelector: { pool: none }, containers: [{ name: kube-proxy }] } } }
`;
  t.same(await rootsIn(cluster, ['kube-proxy/pod-not-running']), ['Node a: 1']);
});

t.test('a Node without Pod addresses also explains a Pod that has failed only once', async t => {
  const young = failedMount('')
    .replaceAll('web-1', 'young-1')
    .replaceAll('uid-1', 'uid-young')
    .replace('nodeName: a', 'nodeName: worker-1')
    .replace(
      'phase: Pending',
      `phase: Pending
  conditions: [{ type: PodReadyToStartContainers, status: 'False', lastTransitionTime: '2026-01-01T11:59:00Z' }]`,
    )
    .replace('FailedMount', 'FailedCreatePodSandBox')
    .replace('count: 40', 'count: 1');
  const [sandbox, stuck] = ['network/pod-sandbox-failed', 'workload/container-creating-stuck'];
  const causes = await causesIn(`${fixtureOf(sandbox, 'fail-several-workloads')}---${young}`, [sandbox, stuck]);
  const effects = causes.flatMap(({ explains }) => explains);
  t.match(effects.find(({ finding }) => finding.includes('young-1'))?.by, /Node worker-1/);
});

t.test('a missing permission explains the init container that crashes for it', async t => {
  const cluster = `${node('a', [])}
apiVersion: v1
kind: Pod
metadata: { name: web-1, namespace: shop, creationTimestamp: '2026-01-01T11:00:00Z' }
spec:
  nodeName: a
  serviceAccountName: web
  initContainers: [{ name: wait, image: 'lab/box:1' }]
  containers: [{ name: web, image: 'lab/box:1' }]
status:
  phase: Pending
  startTime: '2026-01-01T11:00:00Z'
  conditions: [{ type: Initialized, status: 'False', lastTransitionTime: '2026-01-01T11:00:00Z' }]
  initContainerStatuses:
    - name: wait
      ready: false
      restartCount: 9
      state: { waiting: { reason: CrashLoopBackOff } }
      lastState: { terminated: { exitCode: 1, reason: Error, startedAt: '2026-01-01T11:58:00Z', finishedAt: '2026-01-01T11:58:01Z' } }
  containerStatuses: [{ name: web, ready: false, restartCount: 0, state: { waiting: { reason: PodInitializing } } }]
${[false, true]
  .map(
    previous => `---
kind: Document
document: pods/log
key: { namespace: shop, pod: web-1, container: wait, previous: ${previous} }
text: |
  2026-01-01T11:58:01Z Error from server (Forbidden): jobs.batch is forbidden: User "system:serviceaccount:shop:web" cannot list resource "jobs" in API group "batch" in the namespace "shop"
`,
  )
  .join('')}`;
  const checks = [
    'access/service-account-forbidden',
    'workload/crash-loop-back-off',
    'workload/init-container-blocking',
  ];
  const [first, ...others] = await causesIn(cluster, checks);
  t.same([checkOf(first?.finding ?? ''), others], [checks[0], []]);
  t.ok(first?.explains.length);
});
