import t from 'tap';
import { budget, hostname, node, object, pod, rehearse, terms, volume, zone } from './objects.ts';

const two = [node('a1'), node('b1')];
const three = [...two, node('c1')];
const apart = (key = hostname) => ({ affinity: { podAntiAffinity: terms('cart', key) } });
const spread = (more: object = {}) => ({
  topologySpreadConstraints: [
    { maxSkew: 1, topologyKey: zone, labelSelector: { matchLabels: { app: 'cart' } }, ...more },
  ],
});
const carts = (options: object, ...nodes: string[]) => nodes.map((name, i) => pod(`cart-${i}`, name, options));
const port = (more: object = {}) => ({ container: { ports: [{ containerPort: 80, hostPort: 80, ...more }] } });
const template = (kind: string, spec: object, more: object = {}, fields: object = {}) =>
  object(kind, 'cart', { template: { spec: { containers: [{ name: 'app' }], ...spec } }, ...more }, fields);
const ofDeployment = { metadata: { ownerReferences: [{ kind: 'Deployment', name: 'cart', controller: true }] } };
const cart = pod('cart-1', 'a1');
const inZoneA = volume('data', {}, { metadata: { labels: { 'failure-domain.beta.kubernetes.io/zone': 'a__c' } } });
const [disk, otherDisk] = ['data', 'logs'].map(name => volume(name, { csi: { driver: 'disk' } })) as [any, any];
const csiNode = (name: string, count?: number) =>
  object('CSINode', name, { drivers: count === undefined ? [] : [{ name: 'disk', allocatable: { count } }] });
const enforcing = (level: string, more: object = {}) =>
  object('Namespace', 'shop', {}, { metadata: { labels: { 'pod-security.kubernetes.io/enforce': level }, ...more } });
const quota = (hard: object, used: object, spec: object = {}) =>
  object('ResourceQuota', 'team', { hard, ...spec }, { status: { used } });
const limits = (item: object) => object('LimitRange', 'team', { limits: [{ type: 'Container', ...item }] });
const webhook = (more: object = {}) => {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }];
  const webhooks = [{ name: 'gate', rules, clientConfig: { service: { namespace: 'shop', name: 'gate' } }, ...more }];
  return [
    object('ValidatingWebhookConfiguration', 'gate', {}, { webhooks }),
    object('Service', 'gate', { selector: { app: 'gate' } }),
  ];
};
const ofSet = (revision: string, more: object = {}) => ({
  owner: 'StatefulSet',
  labels: { 'controller-revision-hash': revision },
  ...more,
});
const updated = (spec: object, more: object) =>
  template('StatefulSet', spec, more, { status: { updateRevision: 'new' } });
const restricted = {
  securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
  container: { securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } } },
};

/** A cluster, and what a drain of a1 breaks. Empty: nothing. */
const cases: Readonly<Record<string, readonly [harm: RegExp | '', ...objects: object[]]>> = {
  'anti-affinity without a spare Node': [
    /Pod anti-affinity by kubernetes.io\/hostname/,
    ...two,
    ...carts(apart(), 'a1', 'b1'),
  ],
  'anti-affinity with a spare Node': ['', ...three, ...carts(apart(), 'a1', 'b1')],
  'anti-affinity of a Pod that is there': [
    /anti-affinity of ReplicaSet shop\/web/,
    ...two,
    cart,
    pod('web-1', 'b1', apart()),
  ],
  'anti-affinity in another namespace': [
    '',
    ...two,
    cart,
    pod('web-1', 'b1', { ...apart(), metadata: { namespace: 'other' } }),
  ],
  'anti-affinity for all namespaces': [
    /anti-affinity/,
    ...two,
    cart,
    pod('web-1', 'b1', {
      affinity: { podAntiAffinity: terms('cart', hostname, { namespaceSelector: {} }) },
      metadata: { namespace: 'other' },
    }),
  ],
  'anti-affinity within a revision': [
    '',
    ...two,
    pod('cart-1', 'a1', {
      labels: { hash: '1' },
      affinity: { podAntiAffinity: terms('cart', hostname, { matchLabelKeys: ['hash'] }) },
    }),
    pod('cart-2', 'b1', { labels: { hash: '2' } }),
  ],
  'affinity to a Pod that moves too': [
    '',
    ...two,
    cart,
    pod('web-1', 'a1', { affinity: { podAffinity: terms('cart') } }),
  ],
  'affinity to itself': ['', ...two, ...carts({ affinity: { podAffinity: terms('cart') } }, 'a1', 'a1')],
  'affinity to a DaemonSet of this Node': [
    /Pod affinity/,
    ...two,
    pod('agent-1', 'a1', { owner: 'DaemonSet' }),
    pod('web-1', 'a1', { affinity: { podAffinity: terms('agent') } }),
  ],
  'a cordoned zone stays a domain': [/topology spread/, ...three, ...carts(spread(), 'a1', 'b1', 'c1')],
  'spread that honors taints': ['', ...three, ...carts(spread({ nodeTaintsPolicy: 'Honor' }), 'a1', 'b1', 'c1')],
  'fewer domains than minDomains': [
    /spread/,
    ...three,
    ...carts(spread({ nodeTaintsPolicy: 'Honor', minDomains: 3 }), 'a1', 'b1', 'c1'),
  ],
  'spread that is a wish': ['', ...three, ...carts(spread({ whenUnsatisfiable: 'ScheduleAnyway' }), 'a1', 'b1', 'c1')],
  'a host port in use': [/hostPort 80\/TCP/, ...two, ...carts(port(), 'a1', 'b1')],
  'a host port of another protocol': [
    '',
    ...two,
    pod('cart-1', 'a1', port()),
    pod('web-1', 'b1', port({ protocol: 'UDP' })),
  ],
  'a host port on other addresses': [
    '',
    ...two,
    pod('cart-1', 'a1', port({ hostIP: '127.0.0.1' })),
    pod('web-1', 'b1', port({ hostIP: '127.0.0.2' })),
  ],
  'a volume with the label of its zones': [
    /PersistentVolume data/,
    ...two,
    ...inZoneA.objects,
    pod('cart-1', 'a1', { volumes: inZoneA.volumes }),
  ],
  'another Node in a zone of the volume': [
    '',
    ...three,
    ...inZoneA.objects,
    pod('cart-1', 'a1', { volumes: inZoneA.volumes }),
  ],
  'an attach limit': [
    /no more volumes of disk/,
    ...two,
    csiNode('b1', 1),
    ...disk.objects,
    ...otherDisk.objects,
    pod('cart-1', 'a1', { volumes: disk.volumes }),
    pod('web-1', 'b1', { volumes: otherDisk.volumes }),
  ],
  'a Node without the driver': [
    /lacks the CSI driver/,
    ...two,
    csiNode('a1', 9),
    csiNode('b1'),
    ...disk.objects,
    pod('cart-1', 'a1', { volumes: disk.volumes }),
  ],
  'a shared ReadWriteOnce volume': [
    /can stay short.*ReadWriteOnce/,
    ...three,
    ...disk.objects,
    ...carts({ volumes: disk.volumes }, 'a1', 'a1'),
  ],
  'a claim that is Terminating': [
    /loses its data/,
    ...two,
    object('PersistentVolumeClaim', 'data', {}, { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }),
    pod('cart-1', 'a1', { volumes: disk.volumes }),
  ],
  'a victim of preemption': [
    /^web .*preemption by ReplicaSet shop\/cart/,
    ...two,
    pod('cart-1', 'a1', { cpu: '2', priority: 9 }),
    pod('web-1', 'b1'),
  ],
  'a victim with a place': [
    '',
    ...two,
    node('c1', { cpu: '1' }),
    pod('cart-1', 'a1', { cpu: '2', priority: 9 }),
    pod('web-1', 'b1'),
  ],
  'a Pod that never preempts': [
    /^cart/,
    ...two,
    pod('cart-1', 'a1', { cpu: '2', priority: 9, preemptionPolicy: 'Never' }),
    pod('web-1', 'b1'),
  ],
  'a PriorityClass that was lowered': [
    /^cart/,
    ...two,
    pod('web-1', 'b1'),
    object('PriorityClass', 'high', {}, { value: 0 }),
    pod('cart-1', 'a1', { cpu: '2', priority: 9, priorityClassName: 'high' }),
  ],
  'replacements of a raised PriorityClass do not preempt each other': [
    /^cart/,
    ...two,
    object('PriorityClass', 'high', {}, { value: 9 }),
    pod('cart-1', 'a1', { cpu: '2', priority: 0, priorityClassName: 'high' }),
    pod('cart-2', 'b1', { cpu: '2', priority: 0, priorityClassName: 'high' }),
  ],
  'a Pod that was not Ready before': ['', node('a1'), pod('cart-1', 'a1', { ready: 'False' })],
  'a Pod that is just starting': [
    /unschedulable/,
    node('a1'),
    pod('cart-1', 'a1', { ready: 'False', phase: 'Pending' }),
  ],
  'a Pod without a controller': [/^debug blocks .* no controller/, ...two, pod('debug', 'a1', { owner: null })],
  'a finished Pod without a controller': ['', ...two, pod('debug', 'a1', { owner: null, phase: 'Succeeded' })],
  'a Pod that is stuck Terminating': [
    /stuck Terminating/,
    ...two,
    pod('cart-1', 'a1', { metadata: { deletionTimestamp: '2025-01-01T00:00:00Z' } }),
  ],
  'a silent Node': [
    /^a1 blocks .* stay Terminating/,
    node('a1', { ready: 'Unknown' }),
    node('b1'),
    pod('cart-1', 'a1', { ready: 'False' }),
  ],
  'a budget that refills': ['', ...two, ...carts({}, 'a1', 'a1'), budget('cart', { minAvailable: 1 })],
  'two budgets': [
    /two budgets/,
    ...two,
    cart,
    budget('cart', { minAvailable: 0 }),
    budget('cart', { minAvailable: 0 }, 'again'),
  ],
  'two budgets over a Pending Pod': [
    '',
    ...two,
    pod('cart-1', 'a1', { ready: 'False', phase: 'Pending' }),
    budget('cart', {}),
    budget('cart', {}, 'again'),
  ],
  'an unready Pod under a budget that is met': [
    '',
    ...two,
    pod('cart-1', 'a1', { ready: 'False' }),
    pod('cart-2', 'b1'),
    budget('cart', { minAvailable: 1 }),
  ],
  'an unready Pod under a budget that is not met': [
    /not Ready: shop\/cart-1/,
    ...two,
    pod('cart-1', 'a1', { ready: 'False' }),
    budget('cart', { minAvailable: 1 }),
  ],
  AlwaysAllow: [
    '',
    ...two,
    pod('cart-1', 'a1', { ready: 'False' }),
    budget('cart', { minAvailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
  ],
  'maxUnavailable over a Job': [
    /allows no eviction/,
    ...two,
    pod('cart-1', 'a1', { owner: 'Job' }),
    budget('cart', { maxUnavailable: 1 }),
  ],
  'a Job without retries': [
    /backoffLimit of 0/,
    ...two,
    pod('cart-1', 'a1', { owner: 'Job' }),
    object('Job', 'cart', { backoffLimit: 0 }),
  ],
  'a Job that ignores disruptions': [
    '',
    ...two,
    pod('cart-1', 'a1', { owner: 'Job' }),
    object('Job', 'cart', {
      backoffLimit: 0,
      podFailurePolicy: { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] },
    }),
  ],
  'a lower ordinal that is not Ready': [
    /until Pod cart-0 is Ready/,
    ...two,
    template('StatefulSet', {}),
    pod('cart-0', 'b1', ofSet('old', { ready: 'False' })),
    pod('cart-1', 'a1', ofSet('old')),
  ],
  'a newer template with OnDelete': [
    /nodeSelector/,
    ...two,
    updated({ nodeSelector: { gpu: 'yes' } }, { updateStrategy: { type: 'OnDelete' } }),
    pod('cart-0', 'a1', ofSet('old')),
  ],
  'a newer template below the partition': [
    '',
    ...two,
    updated({ nodeSelector: { gpu: 'yes' } }, { updateStrategy: { rollingUpdate: { partition: 1 } } }),
    pod('cart-0', 'a1', ofSet('old')),
  ],
  'a newer template that fails': [
    /newest template, whose Pod cart-1/,
    ...two,
    updated({}, { updateStrategy: { rollingUpdate: { partition: 0 } } }),
    pod('cart-0', 'a1', ofSet('old')),
    pod('cart-1', 'b1', ofSet('new', { ready: 'False' })),
  ],
  'a deleted ServiceAccount': [
    /ServiceAccount cart does not exist/,
    ...two,
    cart,
    template('ReplicaSet', { serviceAccountName: 'cart' }),
  ],
  'a deleted RuntimeClass': [
    /RuntimeClass kata does not exist/,
    ...two,
    pod('cart-1', 'a1', { runtimeClassName: 'kata' }),
  ],
  'a deleted default PriorityClass': [
    '',
    ...two,
    pod('cart-1', 'a1', { priorityClassName: 'usual' }),
    template('ReplicaSet', {}, {}, ofDeployment),
  ],
  'a deleted ConfigMap': [
    /ConfigMap cart does not exist/,
    ...two,
    pod('cart-1', 'a1', { container: { envFrom: [{ configMapRef: { name: 'cart' } }] } }),
  ],
  'an optional ConfigMap': [
    '',
    ...two,
    pod('cart-1', 'a1', { container: { envFrom: [{ configMapRef: { name: 'cart', optional: true } }] } }),
  ],
  'level baseline': [/PodSecurity baseline .*\(hostPort\)/, ...two, pod('cart-1', 'a1', port()), enforcing('baseline')],
  'level restricted': [
    /runAsNonRoot, allowPrivilegeEscalation, seccompProfile, capabilities/,
    ...two,
    cart,
    enforcing('restricted'),
  ],
  'a restricted Pod': ['', ...two, pod('cart-1', 'a1', restricted), enforcing('restricted')],
  'a Pod that is exempt from its level': [
    '',
    ...two,
    pod('cart-1', 'a1', { metadata: { creationTimestamp: '2025-06-01T00:00:00Z' } }),
    enforcing('restricted', { managedFields: [{ time: '2025-01-01T00:00:00Z', fieldsV1: { 'f:metadata': {} } }] }),
  ],
  'a full quota': ['', ...two, cart, quota({ pods: '1' }, { pods: '1' })],
  'an exceeded quota': [/exceeds pods 1/, ...two, cart, quota({ pods: '1' }, { pods: '2' })],
  'an exceeded quota for other Pods': [
    '',
    ...two,
    cart,
    quota({ pods: '1' }, { pods: '2' }, { scopes: ['BestEffort'] }),
  ],
  'a quota that needs limits': [
    /does not set limits.cpu/,
    ...two,
    cart,
    quota({ 'limits.cpu': '9' }, { 'limits.cpu': '0' }),
  ],
  'a default limit for the quota': [
    '',
    ...two,
    cart,
    quota({ 'limits.cpu': '9' }, { 'limits.cpu': '0' }),
    limits({ default: { cpu: '1' } }),
  ],
  'a default limit below the request': [
    /more cpu than the default limit/,
    ...two,
    cart,
    limits({ default: { cpu: '50m' } }),
  ],
  'a request below the minimum': [/at least cpu 200m/, ...two, cart, limits({ min: { cpu: '200m' } })],
  'a limit far above the request': [
    /at most 2 times/,
    ...two,
    cart,
    limits({ default: { cpu: '1' }, maxLimitRequestRatio: { cpu: '2' } }),
  ],
  'a webhook that locks out its own Pod': [
    /^gate stays short.*webhook gate/,
    ...two,
    pod('gate-0', 'a1', { owner: 'StatefulSet' }),
    ...webhook(),
  ],
  'a webhook of a Deployment, which may win the race': [
    /^gate can stay short/,
    ...two,
    pod('gate-0', 'a1'),
    ...webhook(),
  ],
  'a webhook that is down already': [/^cart stays short.*webhook gate/, ...two, cart, ...webhook()],
  'a webhook that fails open': ['', ...two, cart, ...webhook({ failurePolicy: 'Ignore' })],
  'a webhook that exempts its Pods': [
    '',
    ...two,
    cart,
    pod('gate-0', 'a1'),
    ...webhook({ objectSelector: { matchLabels: { app: 'cart' } } }),
  ],
};

for (const [name, [harm, ...objects]] of Object.entries(cases))
  t.test(name, async t => {
    const result = rehearse(objects);
    if (harm === '') t.same([result.harm, result.undecided], ['', []]);
    else t.match(result.harm, harm);
  });

t.test('a surge or an autoscaler adds an empty copy, which has the Pods of DaemonSets', async t => {
  const full = [...two, pod('cart-1', 'a1', { cpu: '1500m' }), pod('web-1', 'b1', { cpu: '1500m' })];
  const autoscaler = (on: string, cpu = '100m') => pod('karpenter-1', on, { cpu });
  t.match(rehearse(full, { surge: true }), { harm: /^$/, moves: [{ to: 'a1 (new Node 1)' }] });
  t.match(rehearse([...full, autoscaler('b1')]), { harm: /^$/, notes: [/autoscaler adds Nodes/] });
  t.match(rehearse([...full, autoscaler('b1')], { surge: false }).harm, /insufficient cpu/);
  t.match(
    rehearse([...full, autoscaler('a1', '600m')]).harm,
    /karpenter stays short/,
    'it cannot make room for itself',
  );
  t.match(
    rehearse([...full, pod('agent-1', 'a1', { owner: 'DaemonSet', cpu: '1' })], { surge: true }).harm,
    /insufficient cpu/,
  );
  const pinned = pod('db-0', 'a1', { nodeSelector: { [hostname]: 'a1' } });
  t.match(rehearse([...two, pinned], { surge: true }).harm, /nodeSelector/, 'the copy has another hostname');
});

t.test('what the model cannot know is inconclusive, and hides no finding', async t => {
  t.match(rehearse([...two, pod('cart-1', 'a1', { resourceClaims: [{ name: 'gpu' }] })]), {
    undecided: [{ reason: 'the rehearsal cannot place Pods that claim devices: shop/cart' }],
  });
  t.match(rehearse([node('a1'), cart, pod('web-1', 'a1', { schedulerName: 'volcano' })]), {
    harm: /^cart stays short[^\n]*$/,
    undecided: [{ reason: /scheduler volcano/ }],
  });
});

t.test('repairs', async t => {
  const fixOf = (...objects: object[]) => rehearse(objects).findings[0]?.fix?.command;
  t.match(fixOf(...three, ...carts(spread(), 'a1', 'b1', 'c1')), '"nodeTaintsPolicy":"Honor"');
  t.equal(fixOf(...three, ...carts(spread({ minDomains: 3 }), 'a1', 'b1', 'c1')), undefined, 'Honor would not help');
  t.match(fixOf(...two, cart, quota({ pods: '1' }, { pods: '3' })), '{"hard":{"pods":"3"}}');
  t.match(fixOf(...two, pod('cart-1', 'a1', { ready: 'False' }), budget('cart', { minAvailable: 1 })), 'AlwaysAllow');
});

t.test('an upgrade drains one Node at a time, and -n limits what is reported', async t => {
  const objects = [...two, ...carts(apart(), 'a1', 'b1')];
  t.match(rehearse(objects, { action: 'upgrade', nodes: [] }), { messages: ['cart shortWhileCordoned'], harm: /^$/ });
  t.same(rehearse([...objects, budget('cart', { minAvailable: 1 })], { nodes: ['a1', 'b1'] }).messages, [
    'cart blocks',
    'cart staysShort',
  ]);
  t.match(rehearse(objects, { namespaces: ['other'] }), { verdict: 'pass', moves: { length: 0 } });
});

t.test('in a large cluster, the only Node with room is found', async t => {
  const nodes = Array.from({ length: 200 }, (_, i) => node(`a${i + 1}`));
  const pods = nodes.slice(0, -1).map(({ metadata }, i) => pod(`cart-${i}`, metadata.name, { cpu: '1500m' }));
  t.match(rehearse([...nodes, ...pods]), { verdict: 'pass', moves: [{ from: 'a1', to: 'a200' }] });
});
