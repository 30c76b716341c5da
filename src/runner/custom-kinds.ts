import type { FamilyMembers } from '../evidence/evidence-reader.ts';
import { type Collected, Table } from '../evidence/table.ts';
import { isCustomId } from '../resources/api-groups.ts';
import type { CustomResourceDefinition } from '../resources/index.ts';
import { type AnyResource, groupOf, kindOf } from '../resources/resource.ts';
import { type CustomKind, customResource } from '../sdk/custom-resources/resources.ts';
import type { Sheet } from '../sdk/custom-resources/sheet.ts';
import { builtinSheets, type GroupAndKind, sheetOf } from '../sdk/custom-resources/sheets.ts';
import { ifSeen } from '../sdk/define-check.ts';

/** What decides which custom kinds a run reads, and how. */
export interface CustomKindsPlan {
  /** The families of custom resources that checks declare. */
  readonly families: readonly AnyResource[];
  /** The sheets of the configuration and of plugins. */
  readonly sheets: readonly Sheet[];
  /** If a check declares a custom resource itself, that declaration counts, because the check needs all fields. */
  readonly resources: readonly AnyResource[];
}

export const groupAndKindIn = (resource: Pick<AnyResource, 'id'>): GroupAndKind => ({
  group: groupOf(resource),
  kind: kindOf(resource),
});

const isMember = (of: GroupAndKind, { family }: AnyResource, sheets: readonly Sheet[]): boolean => {
  const sheet = sheetOf(of, sheets);
  return !sheet?.ignore && (family === 'all' || sheet !== undefined);
};

/**
 * The installed custom kinds that belong to a family of the plan, each in one version. `offered` has the kinds of which a
 * source knows without their definitions.
 */
export function installedResources(
  definitions: Pick<Collected, 'objects' | 'gap'>,
  offered: readonly CustomKind[],
  { families, sheets, resources }: CustomKindsPlan,
): readonly AnyResource[] {
  const nameOf = ({ group, kind }: GroupAndKind): string => `${kind}.${group}`;
  const declared = new Map(resources.filter(({ custom }) => custom).map(resource => [resource.id, resource]));
  const offeredByName = new Map(offered.map(kind => [nameOf(kind), kind]));
  // Manifests and fixtures have no definitions. Otherwise, a kind without a definition belongs to an aggregated API.
  const kinds = new Map(definitions.gap || definitions.objects.length === 0 ? offeredByName : []);
  for (const definition of definitions.objects as readonly CustomResourceDefinition[]) {
    const versions = ifSeen(() => servedVersionsOf(definition), []);
    const chosen =
      versions.find(kind => kind.version === offeredByName.get(nameOf(kind))?.version) ??
      versions.find(({ group, version, kind }) => declared.has(`${group}/${version}/${kind}`)) ??
      versions[0];
    if (chosen) kinds.set(nameOf(chosen), chosen);
  }
  return [...kinds.values()]
    .filter(kind => families.some(family => isMember(kind, family, sheets)))
    .map(kind => customResource(kind, sheetOf(kind, sheets)))
    .map(resource => declared.get(resource.id) ?? resource)
    .toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

/** The storage version comes first, because its list seldom needs a conversion webhook. */
function servedVersionsOf({ spec, status }: CustomResourceDefinition): readonly CustomKind[] {
  const { group, names: { kind, plural } = {}, scope, versions = [] } = spec ?? {};
  const isRefused = status?.conditions?.some(({ type, status }) => type === 'Established' && status === 'False');
  if (!group || !kind || isRefused) return [];
  return versions
    .filter(({ served }) => served)
    .toSorted((a, b) => Number(b.storage === true) - Number(a.storage === true))
    .map(({ name: version = '' }) => ({ group, version, kind, plural, namespaced: scope !== 'Cluster' }));
}

/** Those of the resources that belong to a family. */
export const membersAmong = (
  { resources, sheets }: Omit<CustomKindsPlan, 'families'>,
  family: AnyResource,
): readonly AnyResource[] =>
  resources.filter(resource => isCustomId(resource.id) && isMember(groupAndKindIn(resource), family, sheets));

/** For each family, its resources. A gap in the definitions can hide further kinds, so it is a gap of each family. */
export const membersOf = (
  installed: readonly AnyResource[],
  { gap, at }: Pick<Collected, 'gap' | 'at'>,
  { families, sheets }: CustomKindsPlan,
): ReadonlyMap<string, FamilyMembers> =>
  new Map(
    families.map(family => [
      family.id,
      {
        others: new Table({ resource: family, objects: [], gap, at }),
        resources: membersAmong({ resources: installed, sheets }, family),
      },
    ]),
  );

/** The kinds that sheets name, for a role that is written without a cluster. The version of these resources is `*`. */
export function knownResources({ families, sheets }: CustomKindsPlan): readonly AnyResource[] {
  return [...builtinSheets, ...sheets]
    .filter(({ group }) => !group.startsWith('*'))
    .map(({ group, kind = '*' }) => ({ group, kind, version: '*' }))
    .filter(kind => families.some(family => isMember(kind, family, sheets)))
    .map(kind => {
      const sheet = sheetOf(kind, sheets);
      return customResource({ ...kind, namespaced: !sheet?.clusterScoped }, sheet);
    });
}
