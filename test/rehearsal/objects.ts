import builtin from '../../checks/index.ts';
import type { PlannedChange } from '../../src/sdk/settings.ts';
import { judge } from '../../src/testing/judge.ts';

export const [hostname, zone] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];

/** A Node with two CPUs. The Node `a1` is in zone `a`. */
export const node = (name: string, { labels = {}, spec = {}, cpu = '2', ready = 'True' }: any = {}) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { [hostname]: name, [zone]: name[0], ...labels } },
  spec,
  status: { allocatable: { cpu, pods: '110' }, conditions: [{ type: 'Ready', status: ready }] },
});

/** A Ready Pod. The Pod `cart-1` has the label `app: cart`, and belongs to `cart`. */
export function pod(name: string, nodeName: string, options: any = {}) {
  const {
    cpu = '100m',
    container = {},
    metadata = {},
    labels = {},
    owner = 'ReplicaSet',
    ready = 'True',
    phase = 'Running',
    ...spec
  } = options;
  const app = name.replace(/-\d+$/, '');
  const ownerReferences = owner ? [{ kind: owner, name: app, controller: true }] : [];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'shop', labels: { app, ...labels }, ownerReferences, ...metadata },
    spec: { nodeName, containers: [{ name: 'app', resources: { requests: { cpu } }, ...container }], ...spec },
    status: { phase, conditions: [{ type: 'Ready', status: ready }] },
  };
}

const groups: Readonly<Record<string, string>> = {
  CSIDriver: 'storage.k8s.io/',
  CSINode: 'storage.k8s.io/',
  Job: 'batch/',
  PodDisruptionBudget: 'policy/',
  PriorityClass: 'scheduling.k8s.io/',
  ReplicaSet: 'apps/',
  StatefulSet: 'apps/',
  ValidatingWebhookConfiguration: 'admissionregistration.k8s.io/',
};

export function object(kind: string, name: string, spec: object = {}, { metadata = {}, ...fields }: any = {}) {
  const isNamespaced = !/^(CSI|Namespace|PersistentVolume$|PriorityClass|Validating)/.test(kind);
  const named = { name, ...(isNamespaced && { namespace: 'shop' }), ...metadata };
  return { apiVersion: `${groups[kind] ?? ''}v1`, kind, metadata: named, spec, status: {}, ...fields };
}

export const budget = (app: string, spec: object, name = app) =>
  object('PodDisruptionBudget', name, { selector: { matchLabels: { app } }, ...spec });

export const terms = (app: string, topologyKey = hostname, more: object = {}) => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: { matchLabels: { app } }, topologyKey, ...more }],
});

/** A volume, its claim, and the field of a Pod that uses the claim. */
export const volume = (name: string, spec: object, fields: object = {}) => ({
  objects: [
    object('PersistentVolume', name, { accessModes: ['ReadWriteOnce'], claimRef: { name }, ...spec }, fields),
    object('PersistentVolumeClaim', name, { volumeName: name }),
  ],
  volumes: [{ name, persistentVolumeClaim: { claimName: name } }],
});

/** Rehearses a change of Node a1, unless the change names other Nodes. */
export function rehearse(objects: readonly any[], change: Partial<PlannedChange> = {}) {
  const rehearsal = { action: 'drain', nodes: ['a1'], ...change } as const;
  const check = builtin.checks[rehearsal.action === 'loss' ? 'rehearsal/loss-harmful' : 'rehearsal/drain-harmful'];
  const cluster = { kind: 'Cluster', metadata: { name: 'cluster' }, version: 'v1.34.0' };
  const { result, judged } = judge(check as any, [cluster, ...objects], { settings: { rehearsal } });
  if (result.error) throw new Error(result.error.stack);
  const blocking = result.findings.filter(({ severity }) => severity === 'high');
  return {
    ...result,
    ...judged.shown?.[0],
    /** The findings that block, one line each. */
    harm: blocking.map(({ on, text }) => `${on.name} ${text}`).join('\n'),
    messages: result.findings.map(({ on, message }) => `${on.name} ${message}`).toSorted(),
  };
}
