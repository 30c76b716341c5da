import type { ClusterRoleBinding, Role, RoleBinding } from '../resources/index.ts';

/** A request to the API server, such as the verb `create` on the resource `pods/binding`. */
export interface ApiRequest {
  readonly verb: string;
  /** The API group of the resource. The core group is `''`. */
  readonly group: string;
  readonly resource: string;
  /** The name of the object. Undefined if the request is about all objects. */
  readonly name?: string | undefined;
}

/**
 * Does an RBAC rule allow the request? A rule that names objects does not allow a request about all objects.
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources
 */
export function allowsRequest(
  { verbs, apiGroups, resources, resourceNames = [] }: NonNullable<Role['rules']>[number],
  { verb, group, resource, name }: ApiRequest,
): boolean {
  const [, subresource] = resource.split('/');
  const allowsName = resourceNames.length === 0 || (name !== undefined && resourceNames.includes(name));
  return (
    includesAny(verbs, ['*', verb]) &&
    includesAny(apiGroups, ['*', group]) &&
    includesAny(resources, subresource ? ['*', resource, `*/${subresource}`] : ['*', resource]) &&
    allowsName
  );
}

/** Does the list include at least one of the words? */
const includesAny = (list: readonly string[] | undefined, words: readonly string[]): boolean =>
  words.some(word => list?.includes(word));

/** Who sends a request, as the API server knows the sender. */
export interface ApiIdentity {
  readonly user: string;
  readonly groups: readonly string[];
  /** Undefined if the sender is not a ServiceAccount. */
  readonly account?: { readonly namespace: string; readonly name: string };
}

/** The identity of a user without further groups, such as `system:kube-scheduler`. */
export const userIdentity = (user: string): ApiIdentity => ({ user, groups: ['system:authenticated'] });

/** The identity of the Pods that run as a ServiceAccount. */
export const serviceAccountIdentity = (namespace: string, name: string): ApiIdentity => ({
  account: { namespace, name },
  user: `system:serviceaccount:${namespace}:${name}`,
  groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
});

/** Does a binding give its role to this identity? */
export const isBoundTo = (
  { metadata, subjects = [] }: ClusterRoleBinding | RoleBinding,
  { account, user, groups }: ApiIdentity,
): boolean =>
  subjects.some(({ kind, name = '', namespace = metadata.namespace }) => {
    if (kind === 'User') return name === user;
    if (kind === 'Group') return groups.includes(name);
    return kind === 'ServiceAccount' && name === account?.name && namespace === account.namespace;
  });
