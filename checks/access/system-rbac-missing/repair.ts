import { ClusterRole, ClusterRoleBinding, type Pod } from 'kubefault/resources';
import {
  type ApiIdentity,
  allowsRequest,
  type Command,
  command,
  inOrder,
  isBoundTo,
  jsonPatch,
  kubeadmAddon,
  type PatchOperation,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

type Rbac = Pick<Reader<typeof ClusterRole | typeof ClusterRoleBinding | typeof Pod>, 'get' | 'list'>;

export const repairOf =
  (name: string, { identity }: { readonly identity: ApiIdentity }, lacking: readonly string[]) =>
  (reader: Rbac): Repair | undefined =>
    restore(name, identity, lacking, reader);

/** Binds the role again, or adds the lacking rules to the role. `lacking` has texts such as `list,watch services`. */
function restore(
  name: string,
  identity: ApiIdentity,
  lacking: readonly string[],
  { get, list }: Rbac,
): Repair | undefined {
  const role = get(ClusterRole, { name });
  // The API server creates the other roles, with far more rules than this check knows.
  if (!role) return name === 'system:coredns' ? kubeadmAddon({ list }, 'coredns') : undefined;
  const rules = lacking.flatMap(need => {
    const [verbs = '', of = ''] = need.split(' ');
    const [resource = '', ...parts] = of.split('.');
    const group = parts.join('.');
    // A leader needs only its own Lease.
    const lease = resource === 'leases' ? name.replace('system:', '') : undefined;
    const refused = verbs
      .split(',')
      .filter(verb => !role.rules?.some(rule => allowsRequest(rule, { verb, group, resource, name: lease })));
    return refused.length > 0
      ? { apiGroups: [group], resources: [resource], resourceNames: lease && [lease], verbs: refused }
      : [];
  });
  const additions: readonly PatchOperation[] = role.rules?.length
    ? rules.map(value => ({ op: 'add', path: ['rules', '-'], value }))
    : [{ op: 'add', path: ['rules'], value: rules }];
  const isBound = list(ClusterRoleBinding).some(
    binding => binding.roleRef?.name === name && isBoundTo(binding, identity),
  );
  const [first, ...others] = [
    ...(rules.length > 0 ? [jsonPatch(role, ...additions)] : []),
    ...(isBound ? [] : [bind(name, identity, { get, list })]),
  ];
  return (
    first && {
      fix: inOrder(first, ...others),
      advice: isBound ? undefined : `No binding grants the role to ${identity.user}.`,
    }
  );
}

function bind(role: string, { account, user }: ApiIdentity, { get }: Rbac): Command {
  const subject = account ? command`--serviceaccount=${account.namespace}:${account.name}` : command`--user=${user}`;
  // The API server keeps a binding system:node-proxier for a user.
  const name = role === 'system:node-proxier' ? 'kubeadm:node-proxier' : role;
  const existing = get(ClusterRoleBinding, { name });
  if (existing?.roleRef?.name === role) return command`kubectl set subject ${existing} ${subject}`;
  return command`kubectl create clusterrolebinding ${existing ? `${name}:restored` : name} --clusterrole=${role} ${subject}`;
}
