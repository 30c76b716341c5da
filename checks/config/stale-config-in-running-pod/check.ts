import { ConfigMap, Pod } from 'kubefault/resources';
import {
  command,
  containerStatuses,
  defineCheck,
  earliest,
  groupBy,
  hasRollout,
  type Repair,
  workloadOf,
} from 'kubefault/sdk';
import { changesOf, readAtStart } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'Every running container has the current values of its ConfigMaps',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tutorials/configuration/updating-configuration-via-a-configmap/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [ConfigMap],
  grace: '15m',
  messages: {
    stale: {
      text: 'reads ConfigMap {configMap} only at startup, and the ConfigMap has changed since ({places})',
      confidence: 'suspected',
      repair: 'Replace the Pod. A Pod without a controller has to be created again from its manifest.',
    },
  },

  examine(pod, { cannotTell, get, report, skip }) {
    const { annotations = {}, namespace } = pod.metadata;
    if (namespace === 'kube-system') return skip('is in kube-system');
    // Many Helm charts restart the Pods with this annotation whenever a value changes.
    if (Object.keys(annotations).some(key => key.startsWith('checksum/'))) return skip('has a checksum annotation');
    const references = readAtStart(pod.spec ?? {});
    if (references.length === 0) return;
    const startOf = new Map(containerStatuses(pod).map(({ name, state }) => [name, state?.running?.startedAt]));
    for (const [name, places] of groupBy(references, ({ configMap }) => configMap)) {
      const configMap = get(ConfigMap, { namespace, name });
      if (!configMap || configMap.immutable) continue;
      const { creationTimestamp = '', managedFields } = configMap.metadata;
      if (!managedFields?.length) return cannotTell(`ConfigMap ${name} has no managedFields`);
      const changed = changesOf(configMap);
      const stale = places.flatMap(({ container, place }) => {
        const start = Date.parse(startOf.get(container) ?? '');
        // A ConfigMap that was created again may have the same values as before.
        const isNew = Date.parse(creationTimestamp) > start;
        const since = earliest(changed.filter(time => Date.parse(time) > start));
        return since && !isNew ? [{ since, place }] : [];
      });
      if (stale.length === 0) continue;
      const data = { configMap: name, places: stale.map(({ place }) => place).join(', ') };
      const related = [{ kind: 'ConfigMap', namespace, name }];
      const repair = hasRollout(pod)
        ? (): Repair => ({
            fix: command`kubectl rollout restart ${workloadOf(pod)}`,
            warning: 'Replaces the Pods. The new Pods use the changed values.',
          })
        : undefined;
      report('stale', data, { key: name, repair, since: earliest(stale.map(({ since }) => since)), related });
    }
  },
});
