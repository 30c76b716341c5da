import { random } from '../../random.ts';

/** A request to the API server. */
export type Request = readonly [method: string, path: string, body?: object];

/** A small cluster. Several of them share a control plane, because each Pod selects the Nodes of its own cluster. */
export interface RandomCluster {
  /** Also the namespace of its workloads. */
  readonly name: string;
  readonly nodes: readonly any[];
  readonly objects: readonly Request[];
  /** Changes that running Pods do not notice. */
  readonly later: readonly Request[];
  readonly drained: readonly string[];
}

export const priorityClasses = { normal: 100, important: 1000 };
export const neverReady = 'example.com/never-ready';
const [hostname, zone] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];

export function randomCluster(seed: number): RandomCluster {
  const next = random(seed * 104_729 + 17);
  const chance = (share: number): boolean => next() < share;
  const pick = <T>(...choices: readonly T[]): T => choices[Math.floor(next() * choices.length)] as T;
  const name = `c${seed}`;
  const objects: Request[] = [];
  const later: Request[] = [];
  const path = (api: string, plural: string): string => `${api}/namespaces/${name}/${plural}`;
  const core = (plural: string): string => path('/api/v1', plural);
  next();

  const zones = pick(2, 3);
  const nodes = Array.from({ length: pick(3, 4, 4, 5) }, (_, i) => ({
    metadata: {
      name: `${name}-n${i}`,
      labels: {
        cluster: name,
        [hostname]: `${name}-n${i}`,
        [zone]: `${name}-z${i % zones}`,
        disk: pick('ssd', 'ssd', 'hdd'),
      },
    },
    spec: { taints: i > 1 && chance(0.15) ? [{ key: 'dedicated', effect: 'NoSchedule' }] : [] },
    status: { allocatable: { cpu: pick('2', '3', '4'), memory: pick('4Gi', '8Gi'), pods: pick('6', '110', '110') } },
  }));

  const budget = (app: string, suffix: string): Request => [
    'POST',
    path('/apis/policy/v1', 'poddisruptionbudgets'),
    {
      metadata: { name: `${app}${suffix}` },
      spec: {
        selector: { matchLabels: { app } },
        ...pick<object>(
          { maxUnavailable: 1 },
          { maxUnavailable: 1 },
          { maxUnavailable: '34%' },
          { minAvailable: 1 },
          { minAvailable: '50%' },
        ),
        ...(chance(0.2) && { unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
      },
    },
  ];

  function podSpec(app: string, previous: string): any {
    const term = (of: string) => [
      { labelSelector: { matchLabels: { app: of } }, topologyKey: pick(hostname, hostname, zone) },
    ];
    const requests = { cpu: pick('100m', '200m', '300m', '500m', '1'), memory: pick('64Mi', '256Mi', '1Gi') };
    const container: any = { name: 'app', image: 'localhost:1/app', resources: { requests } };
    const spec: any = { containers: [container], nodeSelector: { cluster: name }, affinity: {} };
    const required = 'requiredDuringSchedulingIgnoredDuringExecution';
    if (chance(0.15)) spec.affinity.podAntiAffinity = { [required]: term(pick(app, app, previous)) };
    else if (chance(0.08)) spec.affinity.podAffinity = { [required]: term(pick(app, previous)) };
    if (chance(0.12))
      spec.topologySpreadConstraints = term(app).map(spread => ({
        ...spread,
        maxSkew: pick(1, 1, 2),
        whenUnsatisfiable: pick('DoNotSchedule', 'DoNotSchedule', 'ScheduleAnyway'),
        nodeTaintsPolicy: pick('Honor', 'Ignore'),
      }));
    if (chance(0.08))
      container.ports = [{ containerPort: 80, hostPort: pick(8080, 8081), protocol: pick('TCP', 'TCP', 'UDP') }];
    if (chance(0.12)) spec.nodeSelector.disk = 'ssd';
    if (chance(0.2)) spec.tolerations = [{ key: 'dedicated', operator: 'Exists' }];
    if (chance(0.2)) spec.priorityClassName = pick(...Object.keys(priorityClasses));
    if (chance(0.1)) {
      spec.serviceAccountName = app;
      objects.push(['POST', core('serviceaccounts'), { metadata: { name: app } }]);
      if (chance(0.2)) later.push(['DELETE', core(`serviceaccounts/${app}`)]);
    }
    if (chance(0.1)) {
      container.envFrom = [{ configMapRef: { name: app } }];
      objects.push(['POST', core('configmaps'), { metadata: { name: app } }]);
      if (chance(0.2)) later.push(['DELETE', core(`configmaps/${app}`)]);
    }
    return spec;
  }

  /** Binds each Pod of a StatefulSet to a Node or to a zone. */
  function volumeClaimTemplates(app: string, replicas: number): object[] {
    const claim = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
    for (let i = 0; i < replicas; i++) {
      const [key, { metadata }] = [pick(hostname, zone, zone), pick(...nodes)];
      const matchExpressions = [{ key, operator: 'In', values: [(metadata.labels as any)[key]] }];
      const spec = {
        ...claim,
        capacity: { storage: '1Gi' },
        local: { path: '/data' },
        claimRef: { namespace: name, name: `data-${app}-${i}` },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      };
      objects.push(['POST', '/api/v1/persistentvolumes', { metadata: { name: `${name}-${app}-${i}` }, spec }]);
    }
    return [{ metadata: { name: 'data' }, spec: { ...claim, resources: { requests: { storage: '1Gi' } } } }];
  }

  for (let i = 0, count = pick(2, 3, 4, 5); i < count; i++) {
    const [app, replicas] = [`app${i}`, pick(1, 2, 2, 3, 4)];
    const metadata = { name: app };
    const labels = { app, ...(chance(0.04) && { [neverReady]: 'true' }) };
    const template = { metadata: { labels }, spec: podSpec(app, `app${Math.max(0, i - 1)}`) };
    const spec: any = { replicas, selector: { matchLabels: { app } }, template };
    const kind = next();
    if (kind < 0.02) later.unshift(['POST', core('pods'), { metadata: { ...metadata, labels }, spec: template.spec }]);
    else if (kind < 0.08) {
      template.spec.restartPolicy = 'Never';
      objects.push([
        'POST',
        path('/apis/batch/v1', 'jobs'),
        { metadata, spec: { template, backoffLimit: pick(0, 3) } },
      ]);
    } else if (kind < 0.3) {
      spec.podManagementPolicy = pick('OrderedReady', 'Parallel');
      if (chance(0.4)) spec.volumeClaimTemplates = volumeClaimTemplates(app, replicas);
      objects.push(['POST', path('/apis/apps/v1', 'statefulsets'), { metadata, spec }]);
    } else objects.push(['POST', path('/apis/apps/v1', 'deployments'), { metadata, spec }]);
    if (chance(0.35)) objects.push(budget(app, ''));
    if (chance(0.03)) objects.push(budget(app, '-again'));
  }

  const hard = pick<object>({ 'requests.cpu': pick('2', '6') }, { pods: pick('5', '12') }, { 'limits.memory': '64Gi' });
  if (chance(0.08)) later.push(['POST', core('resourcequotas'), { metadata: { name: 'team' }, spec: { hard } }]);
  const limits = [{ type: 'Container', max: { cpu: pick('400m', '1') } }];
  if (chance(0.04)) later.push(['POST', core('limitranges'), { metadata: { name: 'team' }, spec: { limits } }]);
  const labels = { 'pod-security.kubernetes.io/enforce': pick('baseline', 'baseline', 'restricted') };
  if (chance(0.06)) later.push(['PATCH', `/api/v1/namespaces/${name}`, { metadata: { labels } }]);
  if (chance(0.1)) later.push(['PATCH', `/api/v1/nodes/${name}-n2`, { spec: { unschedulable: true } }]);
  return { name, nodes, objects, later, drained: chance(0.15) ? [`${name}-n0`, `${name}-n1`] : [`${name}-n0`] };
}
