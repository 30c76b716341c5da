import { customGroupOf } from '../../resources/api-groups.ts';
import { builtinResources } from '../../resources/builtin-resources.ts';
import type { Ref } from '../../resources/resource.ts';
import { type CustomObject, fieldsAt, hasFields, kept, scalarText } from './fields.ts';
import { pathPattern } from './rule.ts';
import type { Sheet } from './sheet.ts';
import { sheetsOfKind } from './sheets.ts';

/** A link of a sheet: `Secret spec.target.name or metadata.name`, `PersistentVolumeClaim status.claim in status.namespace`. */
interface SheetLink {
  /** The kind of the other object, unless the reference names a kind. */
  readonly kind: string;
  /** Where the name or the reference is. The first path with a value counts. */
  readonly paths: readonly string[];
  /** Where the namespace is. Undefined: in the reference, or else the namespace of the object. */
  readonly namespace: string | undefined;
}

const linkPattern = new RegExp(
  String.raw`^([A-Z]\w*) (${pathPattern}(?: or ${pathPattern})*)(?: in (${pathPattern}))?$`,
);

/** Undefined: the text is no link. */
export function parseLink(text: string): SheetLink | undefined {
  const [, kind, paths = '', namespace] = linkPattern.exec(text) ?? [];
  return kind === undefined ? undefined : { kind, paths: paths.split(' or '), namespace };
}

const referenceKeys = ['name', 'namespace', 'kind', 'group', 'apiGroup', 'apiVersion'];

/** The paths of all fields that a link reads. */
export function pathsOfLink(text: string): readonly string[] {
  const { paths = [], namespace } = parseLink(text) ?? {};
  return [
    ...paths.flatMap(path => [path, ...referenceKeys.map(key => `${path}.${key}`)]),
    ...(namespace ? [namespace] : []),
  ];
}

/** The objects to which these links lead. They may not exist. `own` has the sheets of the team. */
export function* linkedBy(
  links: readonly string[] | undefined,
  object: CustomObject,
  own?: readonly Sheet[],
): Generator<Ref> {
  for (const link of (links ?? []).flatMap(text => parseLink(text) ?? [])) {
    const values = link.paths.map(path =>
      fieldsAt(object, path)
        .map(({ value }) => value)
        .filter(Boolean),
    );
    const namespace = link.namespace && scalarText(fieldsAt(object, link.namespace)[0]?.value);
    for (const value of values.find(some => some.length > 0) ?? []) {
      const named = referenceIn(value);
      const ref = {
        ...named,
        kind: named.kind || link.kind,
        namespace: named.namespace || namespace || object.metadata.namespace,
      };
      if (ref.name) yield completed(ref, object, own);
    }
  }
}

/** Reads a name, `namespace/name`, a reference, or an id of the inventory of Flux such as `shop_cart_apps_Deployment`. */
function referenceIn(value: unknown): Ref {
  if (!hasFields(value)) {
    const text = scalarText(value);
    const parts =
      /^(?<namespace>[^_]*)_(?<name>.+)_(?<group>[^_]*)_(?<kind>[A-Z]\w*)$/.exec(text) ??
      /^(?<namespace>.+)\/(?<name>.+)$/.exec(text);
    const { namespace, name = text, group = '', kind = '' } = parts?.groups ?? {};
    return { kind, namespace, name, group: customGroupOf(`${group}/`) };
  }
  const [name = '', namespace, kind = '', group, apiGroup, apiVersion] = referenceKeys.map(key =>
    scalarText(kept(value, key)),
  );
  return { kind, namespace, name, group: customGroupOf(apiVersion || `${group || apiGroup}/`) };
}

/** Adds the API group that a reference leaves out, and removes the namespace if the kind has none. */
function completed(
  { kind, namespace, name, group: named }: Ref,
  from: CustomObject,
  own: readonly Sheet[] | undefined,
): Ref {
  const builtin = named ? undefined : builtinResources.find(({ id }) => id.endsWith(`/${kind}`));
  const sheets = builtin ? [] : sheetsOfKind(kind, own);
  const sheet =
    sheets.find(({ group }) => group === (named ?? customGroupOf(from.apiVersion))) ?? (named ? undefined : sheets[0]);
  const group = named ?? sheet?.group;
  const hasNamespace = namespace && (builtin?.namespaced ?? !sheet?.clusterScoped);
  return { kind, ...(hasNamespace && { namespace }), name, ...(group !== undefined && { group }) };
}
