import { ConfigMap, CronJob, Job, Pod } from 'kubefault/resources';
import {
  condition,
  containerStatuses,
  defineCheck,
  type KeyedReference,
  keyedReferences,
  keysOfConfigMap,
  livePodsOf,
  type PodSpec,
  podSpecOf,
  type Repair,
  wantsPods,
  workloads,
} from 'kubefault/sdk';
import { missingPart } from './facts.ts';
import { repairOf } from './repair.ts';

const restore = 'Apply the manifest of ConfigMap {configMap} again, or correct its name in the Pod template.' as const;

export default defineCheck({
  version: 1,
  title: 'Every ConfigMap and ConfigMap key that a Pod needs exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/configuration/configmap/#using-configmaps',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  reads: [ConfigMap],
  options: {
    includeTemplates: {
      description: 'Also examine Pod templates, for references that no live Pod of the workload has',
      type: 'boolean',
      default: true,
    },
  },
  messages: {
    missing: { text: 'needs ConfigMap {configMap}, which does not exist ({places})', repair: restore },
    keyMissing: 'needs key {key}, which ConfigMap {configMap} does not have ({places})',
    missingAtNextStart: {
      text: 'needs ConfigMap {configMap} at its next start, but the ConfigMap does not exist ({places})',
      severity: 'medium',
      repair: restore,
    },
    keyMissingAtNextStart: {
      text: 'needs key {key} at its next start, but ConfigMap {configMap} does not have the key ({places})',
      severity: 'medium',
    },
  },
  repair: 'Add key {key} to ConfigMap {configMap}, or correct the key in the Pod template.',
  fields: ['configMapKeyRef', 'configMapRef', 'configMap'],
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'access/root-ca-configmap-missing': 'same-namespace',
  },

  examine(object, { cannotTell, get, list, options, report, skip }) {
    const { namespace = '' } = object.metadata;
    const pod = object.kind === 'Pod' ? object : undefined;
    if (!pod && !options.includeTemplates) return skip('is a workload, and includeTemplates is false');
    const idle = object.kind !== 'Pod' && !wantsPods(object);
    // An idle ReplicaSet, Job or CronJob is old, finished or suspended. Other idle workloads may be scaled up again.
    if (idle && ['ReplicaSet', 'Job', 'CronJob'].includes(object.kind)) return skip('has no desired Pods');
    const spec = podSpecOf(object);
    if (!spec?.containers?.length) return cannotTell('names no container');
    const broken = new Map<string, KeyedReference[]>();
    for (const reference of needed(spec)) {
      const id = missingPart(reference, get(ConfigMap, { namespace, name: reference.name }));
      if (id !== undefined) broken.set(id, [...(broken.get(id) ?? []), reference]);
    }
    if (broken.size === 0) return;
    const livePods = object.kind === 'Pod' ? [] : livePodsOf(object, { list });
    const ofPods = livePods.flatMap(live => needed(live.spec ?? {}));
    const reportedAsPod = new Set(ofPods.flatMap(({ name, key = '' }) => [name, `${name}/${key}`]));
    for (const [id, references] of broken) {
      if (reportedAsPod.has(id)) continue;
      const started = pod && references.every(({ users }) => users.every(user => hasStarted(pod, user)));
      const later = started || idle || livePods.length > 0;
      const [configMap = '', key] = id.split('/');

      const data = { configMap, key: key ?? '', places: references.map(({ place }) => place).join(', ') };
      const since = pod && !started ? condition(pod, 'ContainersReady')?.lastTransitionTime : undefined;
      const notCausedBy = configMap === 'kube-root-ca.crt' ? [] : ['access/root-ca-configmap-missing'];
      const repair = (reader: Parameters<typeof repairOf>[2]): Repair | undefined =>
        repairOf(object, { name: configMap, key }, reader);
      const at = { key: id, since, related: [{ kind: 'ConfigMap', namespace, name: configMap }], notCausedBy, repair };
      if (key === undefined) report(later ? 'missingAtNextStart' : 'missing', data, at);
      else report(later ? 'keyMissingAtNextStart' : 'keyMissing', data, at);
    }
  },

  evidence(object, { get }) {
    const { namespace } = object.metadata;
    const names = new Set(keyedReferences(podSpecOf(object) ?? {}, 'ConfigMap').map(({ name }) => name));
    const waiting = object.kind === 'Pod' ? containerStatuses(object).filter(({ state }) => state?.waiting) : [];
    const found = [...names].flatMap(name => get(ConfigMap, { namespace, name }) ?? []);
    return [
      ...waiting.map(({ name, state }) => `container ${name} is waiting: ${state?.waiting?.reason}`),
      ...found.map(map => `ConfigMap ${map.metadata.name} has keys ${keysOfConfigMap(map).join(', ') || '(none)'}`),
    ];
  },
});

const needed = (spec: PodSpec): readonly KeyedReference[] =>
  keyedReferences(spec, 'ConfigMap').filter(({ optional }) => !optional);

/** Is the container running, or has it succeeded? Then the kubelet has already resolved its references. */
const hasStarted = (pod: Pod, user: string): boolean =>
  containerStatuses(pod).some(
    ({ name, state }) => name === user && (state?.running !== undefined || state?.terminated?.exitCode === 0),
  );
