import { ConfigMap, Pod } from 'kubefault/resources';
import { changeContainer, defineCheck, isReady, joinSome, keysOfConfigMap, misspelt, type Repair } from 'kubefault/sdk';
import { filesMountedBy } from './facts.ts';

const text =
  'container {container} mounts {path} from subPath {key} of ConfigMap {configMap}, but the volume has only {keys}' as const;

export default defineCheck({
  version: 1,
  title: 'Every subPath that a container mounts from a ConfigMap exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [ConfigMap],
  messages: { missing: text, missingUnharmed: { text, severity: 'medium' } },
  repair: 'Correct the subPath of {path}, or add key {key} to ConfigMap {configMap}.',
  fields: ['container.volumeMounts', 'configMap'],

  examine(pod, { cannotTell, get, report, skip }) {
    const { creationTimestamp: since, namespace } = pod.metadata;
    if (!pod.spec?.containers?.length) return cannotTell('names no container');
    const files = filesMountedBy(pod.spec);
    if (files.length === 0) return skip('mounts no ConfigMap with subPath');
    for (const { configMap, container, path, key, paths } of files) {
      const found = get(ConfigMap, { namespace, name: configMap });
      if (!found) continue;
      const existing = paths ?? keysOfConfigMap(found);
      if (existing.some(name => name === key || name.startsWith(`${key}/`))) continue;
      const data = { configMap, container, path, key, keys: joinSome(existing, 5) || '(none)' };
      const related = [{ kind: 'ConfigMap', namespace, name: configMap }];
      const repair = (): Repair | undefined => {
        const subPath = misspelt(key, existing);
        return subPath === undefined
          ? undefined
          : changeContainer(pod, container, { volumeMounts: [{ mountPath: path, subPath }] });
      };
      report(isReady(pod) ? 'missingUnharmed' : 'missing', data, {
        key: `${container} ${path}`,
        since,
        related,
        repair,
      });
    }
  },
});
