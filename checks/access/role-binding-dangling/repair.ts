import { ClusterRole, type ClusterRoleBinding, Role, type RoleBinding, ServiceAccount } from 'kubefault/resources';
import { jsonPatch, misspelt, type Reader, type Repair, recreate } from 'kubefault/sdk';

type Binding = RoleBinding | ClusterRoleBinding;

const namesOf = (objects: readonly { readonly metadata: { readonly name: string } }[]): readonly string[] =>
  objects.map(({ metadata }) => metadata.name);

/** Corrects a misspelt role, or the wrong kind of a role. `roleRef` is immutable. */
export function correctRole(
  binding: Binding,
  { list }: Pick<Reader<typeof Role | typeof ClusterRole>, 'list'>,
): Repair | undefined {
  const { kind = 'Role', name = '' } = binding.roleRef ?? {};
  const { namespace } = binding.metadata;
  const namesOfKind = (of: string): readonly string[] =>
    namesOf(of === 'ClusterRole' ? list(ClusterRole) : namespace === undefined ? [] : list(Role, { namespace }));
  const similar = misspelt(name, namesOfKind(kind));
  const other = kind === 'Role' ? 'ClusterRole' : 'Role';
  if (similar === undefined && !namesOfKind(other).includes(name)) return undefined;
  const roleRef = similar === undefined ? { kind: other, name } : { kind, name: similar };
  const warning = `Creates the binding again, which then grants ${roleRef.kind} ${roleRef.name} to its subjects.`;
  return { fix: recreate(binding, { roleRef }), warning };
}

/** Corrects the first ServiceAccount whose name is misspelt. */
export function correctSubject(
  binding: Binding,
  { list }: Pick<Reader<typeof ServiceAccount>, 'list'>,
): Repair | undefined {
  for (const [i, { name = '', namespace = binding.metadata.namespace ?? '' }] of (binding.subjects ?? []).entries()) {
    const value = misspelt(name, namesOf(list(ServiceAccount, { namespace })));
    const warning = `Grants ${binding.roleRef?.kind} ${binding.roleRef?.name} to ServiceAccount ${namespace}/${value}.`;
    if (value !== undefined)
      return { fix: jsonPatch(binding, { op: 'replace', path: ['subjects', i, 'name'], value }), warning };
  }
  return undefined;
}
