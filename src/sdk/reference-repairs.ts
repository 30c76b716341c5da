import type { Pod } from '../resources/pod.ts';
import type { Repair } from './commands.ts';
import type { Container, PodController } from './pods.ts';
import { changePods } from './repairs.ts';
import { podSpecOf } from './workloads.ts';

/** A ConfigMap or a Secret, and optionally one of its keys. */
export interface NameAndKey {
  readonly name: string;
  readonly key?: string | undefined;
}

/** The fields of a Pod spec whose value refers to each kind. */
const sources = {
  ConfigMap: ['configMapKeyRef', 'configMapRef', 'configMap'],
  Secret: ['secretKeyRef', 'secretRef', 'secret'],
  Container: ['resourceFieldRef'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** Lets all references to a ConfigMap, a Secret or a container use another name, or another key: see `changePods`. */
export function correctReferences(
  object: Pod | PodController,
  kind: keyof typeof sources,
  wrong: NameAndKey,
  right: NameAndKey,
): Repair {
  const correctKey = (holder: any): object =>
    holder.key !== undefined && holder.key === wrong.key ? { ...holder, key: right.key } : holder;
  const corrected = (value: any, field = ''): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(item => corrected(item));
    const nameField = ['secretName', 'containerName'].find(name => name in value) ?? 'name';
    if (sources[kind].some(source => source === field) && value[nameField] === wrong.name)
      return { ...correctKey(value), [nameField]: right.name, items: value.items?.map(correctKey) };
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, corrected(inner, key)]));
  };
  /** Undefined: nothing has changed. */
  const changed = (value: unknown): unknown =>
    value !== undefined && JSON.stringify(corrected(value)) !== JSON.stringify(value) ? corrected(value) : undefined;
  const some = (items: readonly unknown[] = []): readonly unknown[] | undefined =>
    items.some(Boolean) ? items.filter(Boolean) : undefined;
  const ofContainer = ({ name, env, envFrom }: Container): object | undefined => {
    // A patch merges `env` by name, and replaces `envFrom`.
    const variables = some(env?.map(({ name, valueFrom }) => changed({ name, valueFrom })));
    const fields = { env: variables, envFrom: changed(envFrom) };
    return fields.env || fields.envFrom ? { name, ...fields } : undefined;
  };
  const { containers, initContainers, volumes } = podSpecOf(object) ?? {};
  return changePods(object, {
    containers: some(containers?.map(ofContainer)),
    initContainers: some(initContainers?.map(ofContainer)),
    volumes: some(volumes?.map(changed)),
  });
}
