import type { V1PodSpec } from '@kubernetes/client-node';
import type { ConfigMap, Wire } from '../resources/index.ts';
import { perTemplate, type TemplateContainer, type TemplateSpec, templateOf, tokenVolumeOf } from './pod-templates.ts';
import type { Container } from './pods.ts';
import { perPart } from './text.ts';
import type { PodSpec } from './workloads.ts';

/** The keys of a ConfigMap, for text and binary values. The values are never read. */
export const keysOfConfigMap = ({ data = {}, binaryData = {} }: ConfigMap): readonly string[] =>
  [data, binaryData].flatMap(keyed => Object.keys(keyed));

/** A place in a Pod spec that uses a ConfigMap or a Secret of the namespace. */
export interface KeyedReference {
  readonly name: string;
  /** Undefined: the reference names no single key, as in `envFrom` or in a volume of all keys. */
  readonly key: string | undefined;
  /** The kubelet ignores an optional reference if its object or key does not exist. */
  readonly optional: boolean;
  /** The containers that need the reference to start. */
  readonly users: readonly string[];
  /** The volume that uses the reference. Undefined: an environment variable uses it. */
  readonly volume: string | undefined;
  /** The place in words: `variable LOG_LEVEL of container cart`, `volume settings`. */
  readonly place: string;
}

/** What all references to ConfigMaps and Secrets in a Pod spec have in common. */
interface KeyedSource {
  readonly name?: string | undefined;
  readonly optional?: boolean | undefined;
  readonly items?: readonly { readonly key?: string | undefined }[] | undefined;
}

type Volume = NonNullable<PodSpec['volumes']>[number];

/** The fields of a Pod spec that refer to each kind. */
const fields = {
  ConfigMap: { ofKey: 'configMapKeyRef', ofAll: 'configMapRef', ofVolume: 'configMap' },
  Secret: { ofKey: 'secretKeyRef', ofAll: 'secretRef', ofVolume: 'secret' },
} as const;

/**
 * Lists every reference of a Pod spec to a ConfigMap, or to a Secret. A volume that no container mounts is left out,
 * because the kubelet never sets up such a volume.
 * https://kubernetes.io/docs/concepts/configuration/configmap/#using-configmaps
 * https://kubernetes.io/docs/concepts/configuration/secret/#using-a-secret
 */
export function keyedReferences(spec: TemplateSpec, kind: keyof typeof fields): readonly KeyedReference[] {
  // Only Pods have a token volume. The template of a workload is read seldom, and is not worth the memory.
  if (tokenVolumeOf(spec) === undefined) return referencesIn(spec, kind);
  const references = referencesOfTemplate[kind](spec);
  const tokenVolume = references.some(({ volume }) => volume !== undefined)
    ? tokenVolumeOf(templateOf(spec))
    : undefined;
  if (tokenVolume === undefined) return [...references];
  const volume = tokenVolumeOf(spec);
  return references.map(reference =>
    reference.volume === tokenVolume ? { ...reference, volume, place: `volume ${volume}` } : reference,
  );
}

/** The references in the spec of the first Pod with the same template. */
const referencesOfTemplate = {
  ConfigMap: perTemplate(spec => referencesIn(spec, 'ConfigMap')),
  Secret: perTemplate(spec => referencesIn(spec, 'Secret')),
} as const;

function referencesIn(spec: TemplateSpec, kind: keyof typeof fields): readonly KeyedReference[] {
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  return [
    ...containers.flatMap(container => referencesOfVariables(container, kind)),
    ...(spec.volumes ?? []).flatMap(volume => referencesOfVolume(volume, containers, kind)),
  ];
}

/** The references in `env` and `envFrom` of a container. */
function referencesOfVariables(
  { name: container = '', env, envFrom = [] }: TemplateContainer,
  kind: keyof typeof fields,
): readonly KeyedReference[] {
  const { ofKey, ofAll } = fields[kind];
  const users = [container];
  const found: KeyedReference[] = [];
  for (const { name, valueFrom } of env ? variablesWithSource(env) : []) {
    const source = valueFrom?.[ofKey];
    const place = `environment variable ${name} of container ${container}`;
    if (source) found.push(referenceTo(source, source.key ?? '', { users, volume: undefined, place }));
  }
  for (const from of envFrom) {
    const source = from[ofAll];
    const place = `envFrom of container ${container}`;
    if (source) found.push(referenceTo(source, undefined, { users, volume: undefined, place }));
  }
  return found;
}

/** The references of a volume. Empty if none of the containers mounts the volume. */
function referencesOfVolume(
  volume: Volume,
  containers: readonly TemplateContainer[],
  kind: keyof typeof fields,
): readonly KeyedReference[] {
  const direct = kind === 'Secret' ? secretOf(volume) : volume.configMap;
  const projected = (volume.projected?.sources ?? []).map(source => source[fields[kind].ofVolume]);
  const sources = [direct, ...projected].filter(source => source !== undefined);
  if (sources.length === 0) return [];
  const mounting = containers.filter(({ volumeMounts }) => volumeMounts?.some(({ name }) => name === volume.name));
  if (mounting.length === 0) return [];
  const use = { users: mounting.map(({ name = '' }) => name), volume: volume.name, place: `volume ${volume.name}` };
  return sources.flatMap(source => {
    const { items = [] } = source;
    // Without `items`, the volume has all keys.
    return items.length === 0
      ? [referenceTo(source, undefined, use)]
      : items.map(({ key = '' }) => referenceTo(source, key, use));
  });
}

/**
 * The variables that take their value from another object. The result is remembered, because a large cluster has a
 * million variables, and few of them refer to anything.
 */
const variablesWithSource = perPart((env: NonNullable<Container['env']>) => env.filter(({ valueFrom }) => valueFrom));

/**
 * The Secret that a volume uses. The volume can contain the Secret, or its CSI driver needs the Secret for mounting. A
 * volume has the name in `secretName`, while every other place uses `name`.
 */
const secretOf = ({ secret, csi }: Volume): KeyedSource | undefined =>
  secret ? { name: secret.secretName, optional: secret.optional, items: secret.items } : csi?.nodePublishSecretRef;

/** Describes a reference. `source` names the object, and `use` says which part of the Pod spec needs the object. */
const referenceTo = (
  source: KeyedSource,
  key: string | undefined,
  use: Pick<KeyedReference, 'users' | 'volume' | 'place'>,
): KeyedReference => ({ name: source.name ?? '', key, optional: source.optional === true, ...use });

/** The source of a file in a container. */
export interface MountedFile {
  readonly volume: string;
  /** The ConfigMap that contains the file. Undefined: the file does not come from a ConfigMap. */
  readonly configMap?: string;
  /** The key of the ConfigMap that becomes the file. The key may not exist. Undefined: no key can become this file. */
  readonly key?: string | undefined;
}

/**
 * Finds the volume that provides a file of a container. `mountPath`, `subPath` and `items` are followed. Undefined: no
 * volume provides the file, or the volume cannot be determined.
 * https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath
 */
export function mountedFile(spec: Wire<V1PodSpec>, container: Container, path: string): MountedFile | undefined {
  const place = placeInVolume(spec, container, path);
  if (!place) return undefined;
  const { volume, pathInVolume } = place;
  const name = volume.name ?? '';
  const projected = volume.projected?.sources ?? [];
  const configMaps = volume.configMap ? [volume.configMap] : projected.flatMap(({ configMap }) => configMap ?? []);
  const [first] = configMaps;
  if (!first) return { volume: name };
  const fileFrom = (source: KeyedSource, key: string | undefined): MountedFile | undefined =>
    source.name ? { volume: name, configMap: source.name, key } : undefined;

  // `items` gives single keys a path.
  for (const source of configMaps) {
    const item = source.items?.find(candidate => partsOf(candidate.path ?? '').join('/') === pathInVolume);
    if (item) return fileFrom(source, item.key);
  }
  const hasOtherSources = projected.length > configMaps.length;
  if (hasOtherSources) return { volume: name };
  // Without `items`, each key becomes a file of the same name.
  const withAllKeys = configMaps.find(({ items = [] }) => items.length === 0);
  return withAllKeys ? fileFrom(withAllKeys, pathInVolume) : fileFrom(first, undefined);
}

/** The path on the Node of a file in a container. Undefined: no hostPath volume provides the file. */
export function hostPathOf(spec: Wire<V1PodSpec>, container: Container, path: string): string | undefined {
  const place = placeInVolume(spec, container, path);
  const folder = place?.volume.hostPath?.path;
  return place && folder ? `/${partsOf(`${folder}/${place.pathInVolume}`).join('/')}` : undefined;
}

/**
 * Finds the volume behind a path in a container, and the path within the volume. If the volume `settings` is mounted at
 * `/etc/cart`, the file `/etc/cart/log.yaml` is `log.yaml` in this volume.
 */
function placeInVolume(
  { volumes = [] }: Wire<V1PodSpec>,
  { volumeMounts = [] }: Container,
  path: string,
): { readonly volume: Volume; readonly pathInVolume: string } | undefined {
  const file = partsOf(path);
  if (!path.startsWith('/') || file.includes('..')) return undefined;
  // If one volume is mounted within another, the innermost volume provides the file.
  const mount = volumeMounts
    .filter(({ mountPath }) => mountPath && partsOf(mountPath).every((part, i) => part === file[i]))
    .toSorted((a, b) => partsOf(b.mountPath ?? '').length - partsOf(a.mountPath ?? '').length)[0];
  const volume = volumes.find(({ name }) => name !== undefined && name === mount?.name);
  // A volume that has only a name is incomplete: the API refuses such a volume.
  if (!mount || !volume || Object.keys(volume).length < 2 || mount.subPathExpr) return undefined;
  const belowMount = file.slice(partsOf(mount.mountPath ?? '').length);
  return { volume, pathInVolume: [...partsOf(mount.subPath ?? ''), ...belowMount].join('/') };
}

/** The segments of a path: `etc` and `cart` for `/etc/./cart/`. */
const partsOf = (path: string): readonly string[] => path.split('/').filter(part => part !== '' && part !== '.');

/** What is known about the file behind a path inside a container. */
export type OpenedFile =
  /** No volume is known to provide the file. The file may belong to the image. */
  | { readonly state: 'unknown' }
  /** The file comes from a volume that is not a ConfigMap. */
  | { readonly state: 'elsewhere' }
  /** The file has to come from a ConfigMap that does not exist, or that has no key for the file. */
  | { readonly state: 'absent'; readonly configMap: string }
  /** The file comes from a key of a ConfigMap. `text` reads the value, which may be masked. */
  | { readonly state: 'there'; readonly configMap: string; readonly key: string; readonly text: () => string };

/**
 * Finds out whether a file in a container comes from a ConfigMap, and reads the file there. If no volume is known to
 * provide the file, the state is `unknown`. If the volume is not a ConfigMap, the state is `elsewhere`.
 *
 * @param configMapOf - Returns the ConfigMap with this name in the namespace of the Pod.
 */
export function openFile(
  path: string,
  spec: PodSpec,
  container: Container,
  configMapOf: (name: string) => ConfigMap | undefined,
): OpenedFile {
  const source = mountedFile(spec, container, path);
  if (!source) return { state: 'unknown' };
  const { configMap, key } = source;
  if (configMap === undefined) return { state: 'elsewhere' };
  const { data = {}, binaryData = {} } = configMapOf(configMap) ?? {};
  if (key === undefined) return { state: 'absent', configMap };
  const values = [data, binaryData].find(candidate => Object.hasOwn(candidate, key));
  return values ? { state: 'there', configMap, key, text: () => String(values[key]) } : { state: 'absent', configMap };
}

/**
 * The hosts in the variables of a container, with their ports: `db:5432`. Only variables whose name promises an address
 * count, such as `DB_HOST` or `CART_URL`.
 */
export const addressesInEnvironment = ({ env }: Container): readonly string[] => (env ? addressesIn(env) : []);

/** Decoding adds `addresses` to a variable, because its value is hidden. */
const addressesIn = perPart((env: NonNullable<Container['env']>) =>
  env.flatMap(variable => (variable as { readonly addresses?: readonly string[] }).addresses ?? []),
);
