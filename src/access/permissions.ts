import type { Permission } from '../documents/permission.ts';
import { groupBy } from '../group-by.ts';
import { Cluster } from '../resources/cluster.ts';
import { groupOf } from '../resources/resource.ts';
import type { Plan } from '../runner/plan.ts';

/** A permission that a run needs. */
export interface Access extends Pick<Permission, 'group' | 'resource'> {
  readonly verb: Permission['verb'] | 'delete';
  /** Undefined: the permission covers the whole cluster. */
  readonly namespace?: string;
  /** The ids of the resources and documents that need the permission. */
  readonly of: readonly string[];
}

/**
 * The least permissions for a run. If `namespaces` is given, the permissions for namespaced resources cover only these
 * namespaces.
 *
 * A run also reads the version, the API discovery and the health of the API server. By default, every authenticated
 * user can read these, so that they need no permission here.
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings
 */
export function permissions(
  { allowed, resources, documents }: Pick<Plan, 'resources' | 'documents'> & Partial<Pick<Plan, 'allowed'>>,
  namespaces?: readonly string[],
): readonly Access[] {
  const all = needsOf(resources, documents).filter(({ ifAllowed }) => !ifAllowed || allowed?.has(ifAllowed));
  const needs = all.filter(({ onlyIn }) => !onlyIn);
  const inOneNamespace = [...groupBy(all, ({ onlyIn }) => onlyIn)].flatMap(([namespace, ofNamespace]) =>
    namespace ? merge(ofNamespace).map(access => ({ ...access, namespace })) : [],
  );
  if (!namespaces) return [...merge(needs), ...inOneNamespace];
  const forCluster = merge(needs.filter(({ namespaced }) => !namespaced));
  const forEachNamespace = merge(needs.filter(({ namespaced }) => namespaced));
  const uniqueNamespaces = [...new Set(namespaces)];
  return [
    ...forCluster,
    ...uniqueNamespaces.flatMap(namespace => forEachNamespace.map(access => ({ ...access, namespace }))),
    ...inOneNamespace,
  ];
}

interface Need extends Pick<Permission, 'ifAllowed' | 'onlyIn'>, Pick<Access, 'group' | 'resource' | 'verb'> {
  readonly namespaced: boolean;
  /** The id of the resource or document. */
  readonly id: string;
}

const needsOf = (resources: Plan['resources'], documents: Plan['documents']): readonly Need[] => [
  // The resource `Cluster` is the version of the API server, which needs no permission.
  ...resources
    .filter(({ id }) => id !== Cluster.id)
    .map(resource => ({
      group: groupOf(resource),
      resource: resource.plural,
      verb: 'list' as const,
      namespaced: resource.namespaced,
      id: resource.id,
    })),
  ...documents.flatMap(({ id, permission, alsoNeeds = [] }) =>
    [...(permission ? [permission] : []), ...alsoNeeds].flatMap(each => {
      const need = { ...each, namespaced: !each.clusterScoped, id };
      return each.secondVerb ? [need, { ...need, verb: each.secondVerb }] : [need];
    }),
  ),
];

/** Joins the needs with the same group, verb and resource to one permission. */
function merge(needs: readonly Need[]): readonly Access[] {
  const byKey = new Map<string, Access>();
  for (const { group, resource, verb, id } of needs) {
    const key = `${group} ${verb} ${resource}`;
    const others = byKey.get(key)?.of ?? [];
    byKey.set(key, { verb, group, resource, of: [...others, id].toSorted() });
  }
  return [...byKey].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, access]) => access);
}
