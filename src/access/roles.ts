import { stringify } from 'yaml';
import { isPath } from '../documents/permission.ts';
import { groupBy } from '../group-by.ts';
import type { Access } from './permissions.ts';

/** One rule of a Role, as the API writes it. */
type PolicyRule = { readonly verbs: readonly (Access['verb'] | 'watch')[] } & (
  | { readonly apiGroups: readonly [string]; readonly resources: readonly string[] }
  | { readonly nonResourceURLs: readonly string[] }
);

/** A ClusterRole, or the Role of one namespace. */
export interface RoleManifest {
  readonly apiVersion: 'rbac.authorization.k8s.io/v1';
  readonly kind: 'ClusterRole' | 'Role';
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly rules: readonly PolicyRule[];
}

/**
 * Creates the roles that grant only these accesses: a ClusterRole for the whole cluster, and a Role for each namespace.
 */
export const roles = (accesses: readonly Access[], name: string): readonly RoleManifest[] =>
  [...groupBy(accesses, ({ namespace }) => namespace)].map(([namespace, ofNamespace]) => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: namespace === undefined ? 'ClusterRole' : 'Role',
    metadata: { name, ...(namespace !== undefined && { namespace }) },
    rules: rules(ofNamespace),
  }));

/**
 * Creates one rule for each API group and verb: `apps list` has all resources of the group `apps` to list. Paths of the
 * API server have rules of their own.
 */
function rules(accesses: readonly Access[]): readonly PolicyRule[] {
  const byGroupAndVerb = groupBy(accesses, ({ group, resource, verb }) =>
    isPath(resource) ? `/ ${verb}` : `${group} ${verb}`,
  );
  return [...byGroupAndVerb]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, ofRule]) => {
      const [first] = ofRule;
      if (!first) return [];
      const resources = [...new Set(ofRule.map(({ resource }) => resource))].toSorted();
      // `watch` shows nothing that `list` does not show. A run works without it, but loads the API server while it waits.
      const verbs = first.verb === 'list' ? (['list', 'watch'] as const) : [first.verb];
      return isPath(first.resource)
        ? { nonResourceURLs: resources, verbs }
        : { apiGroups: [first.group] as const, resources, verbs };
    });
}

/** A binding that gives a role to one user or ServiceAccount. */
export interface RoleBindingManifest {
  readonly apiVersion: RoleManifest['apiVersion'];
  readonly kind: 'ClusterRoleBinding' | 'RoleBinding';
  readonly metadata: RoleManifest['metadata'];
  readonly roleRef: { readonly apiGroup: string; readonly kind: RoleManifest['kind']; readonly name: string };
  readonly subjects: readonly [RoleSubject];
}

type RoleSubject =
  | { readonly kind: 'ServiceAccount'; readonly namespace: string; readonly name: string }
  | { readonly kind: 'User'; readonly apiGroup: string; readonly name: string };

const apiGroup = 'rbac.authorization.k8s.io';

/** Binds roles to a user. `user` is the name that the API server uses, such as `system:serviceaccount:ci:gate`. */
export const roleBindings = (roles: readonly RoleManifest[], user: string): readonly RoleBindingManifest[] =>
  roles.map(({ apiVersion, kind, metadata }) => ({
    apiVersion,
    kind: `${kind}Binding`,
    metadata,
    roleRef: { apiGroup, kind, name: metadata.name },
    subjects: [subjectOf(user)],
  }));

/**
 * The user as the API writes it in a binding. The name of a ServiceAccount is `system:serviceaccount:NAMESPACE:NAME`.
 */
function subjectOf(user: string): RoleSubject {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return namespace !== undefined && name !== undefined
    ? { kind: 'ServiceAccount', namespace, name }
    : { kind: 'User', apiGroup, name: user };
}

/** Prints objects as YAML for `kubectl apply`. Each object is a YAML document of its own. */
export const printManifests = (objects: readonly object[]): string =>
  objects.map(object => stringify(object, { lineWidth: 0 })).join('---\n');
