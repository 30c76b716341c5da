import type { Container } from './pods.ts';
import { perPart } from './text.ts';
import type { PodSpec } from './workloads.ts';

/** Fields of a container that are equal in all Pods of a workload, beside its mounts. */
const compared = [
  'name',
  'image',
  'command',
  'args',
  'env',
  'envFrom',
  'resources',
  'lifecycle',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'restartPolicy',
] as const satisfies readonly (keyof Container)[];

/** The part of a container that all Pods of a workload have in common. */
export type TemplateContainer = Pick<Container, (typeof compared)[number] | 'volumeMounts'>;

/** The part of a Pod spec that all Pods of a workload have in common, apart from the name of the token volume. */
export interface TemplateSpec extends Pick<PodSpec, 'volumes'> {
  readonly containers?: readonly TemplateContainer[] | undefined;
  readonly initContainers?: readonly TemplateContainer[] | undefined;
}

/** Is this the name of the volume with the token of the ServiceAccount? The name is different in each Pod. */
const isTokenVolume = (name = ''): boolean => name.length === 21 && name.startsWith('kube-api-access-');

/**
 * Returns a function that does the same as `work`, but remembers the result for all Pods of a workload. `work` must not
 * use the name of the token volume.
 */
export function perTemplate<T extends {}>(work: (spec: TemplateSpec) => T): (spec: TemplateSpec) => T {
  const remembered = perPart(work);
  return spec => remembered(templateOf(spec));
}

/** The spec of the first Pod with the same template. */
export function templateOf(spec: TemplateSpec): TemplateSpec {
  const known = templates.get(spec);
  if (known) return known;
  // A spec that is not frozen can change.
  if (!Object.isFrozen(spec)) return spec;
  const template = latest && isSameTemplate(spec, latest) ? latest : spec;
  latest = template;
  templates.set(spec, template);
  return template;
}

const templates = new WeakMap<TemplateSpec, TemplateSpec>();
/** The Pods of a workload follow each other in a list, so one template to compare with is enough. */
let latest: TemplateSpec | undefined;

/** The name of the token volume. Undefined: the Pod has none. */
export const tokenVolumeOf = ({ volumes = [] }: TemplateSpec): string | undefined =>
  volumes.find(({ name }) => isTokenVolume(name))?.name;

/** Pods of one workload share their equal parts in memory. So most parts are only compared by identity. */
const isSameTemplate = (a: TemplateSpec, b: TemplateSpec): boolean =>
  areSame(a.containers, b.containers, isSameContainer) &&
  areSame(a.initContainers, b.initContainers, isSameContainer) &&
  areSame(a.volumes, b.volumes, areTokens);

function isSameContainer(a: TemplateContainer, b: TemplateContainer): boolean {
  for (const field of compared) if (a[field] !== b[field]) return false;
  return areSame(a.volumeMounts, b.volumeMounts, areTokens);
}

interface Named {
  readonly name?: string | undefined;
}

const areTokens = ({ name: a }: Named, { name: b }: Named): boolean => isTokenVolume(a) && isTokenVolume(b);

function areSame<T>(a: readonly T[] = [], b: readonly T[] = [], isSame: (a: T, b: T) => boolean): boolean {
  if (a.length !== b.length) return false;
  for (const [i, item] of a.entries()) if (item !== b[i] && !isSame(item, b[i] as T)) return false;
  return true;
}
