import { ClusterRole, ClusterRoleBinding, Pod, Role, RoleBinding, ServiceAccount } from 'kubefault/resources';
import { defineCheck, formatRef, plural, type Ref, toRef } from 'kubefault/sdk';
import { namedLike, useOf } from './facts.ts';
import { correctRole, correctSubject } from './repair.ts';

const builtIn: readonly string[] = ['system:*'];

export default defineCheck({
  version: 1,
  title: 'Every RoleBinding and ClusterRoleBinding grants an existing role to an existing subject',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/rbac/#rolebinding-and-clusterrolebinding',
  subject: [RoleBinding, ClusterRoleBinding],
  ignores: ['being-deleted'],
  reads: [Role, ClusterRole, ServiceAccount, Pod],
  options: {
    checkSubjects: {
      description: 'Examine the ServiceAccounts among the subjects. Users and groups are not API objects',
      type: 'boolean',
      default: true,
    },
    ignoreNames: {
      description: 'Bindings to skip, with * as a wildcard. Default: the bindings that the API server creates',
      type: 'array',
      items: { type: 'string' },
      default: builtIn,
    },
  },
  messages: {
    roleMissing: {
      text: 'grants {role}, which does not exist',
      repair:
        'The binding grants nothing. If a subject needs the role, create the role again. Otherwise, delete the binding.',
    },
    roleMissingInUse: {
      text: 'grants {role}, which does not exist, to {account}, which is used by {pods}',
      severity: 'medium',
      repair: 'Create {role} again from its manifest.',
    },
    subjectsMissing: 'grants {role} only to subjects that do not exist: {accounts}',
    noSubjects: 'grants {role}, but has no subjects',
  },
  repair: 'Correct the subjects of the binding. If nobody needs the binding, delete it.',

  examine(binding, { get, list, options, report, skip }) {
    const { name, namespace } = binding.metadata;
    if (namedLike(name, options.ignoreNames)) return skip('matches ignoreNames');
    const { kind, name: granted = '' } = binding.roleRef ?? {};
    const ref: Ref = kind === 'ClusterRole' ? { kind, name: granted } : { kind: 'Role', namespace, name: granted };
    const role = formatRef(ref);
    const subjects = binding.subjects ?? [];
    const accounts = subjects.flatMap(subject =>
      subject.kind === 'User' || subject.kind === 'Group'
        ? []
        : { kind: 'ServiceAccount', namespace: subject.namespace ?? namespace ?? '', name: subject.name ?? '' },
    );
    const at = { related: accounts, fields: ['subjects'] };
    if (!(kind === 'ClusterRole' ? get(ClusterRole, ref) : get(Role, ref))) {
      report(
        'roleMissing',
        { role },
        {
          repair: () => correctRole(binding, { list }),
          *related(reader) {
            yield* accounts;
            yield* useOf(accounts, reader)?.pods.slice(0, 10).map(toRef) ?? [];
          },
          instead() {
            const use = useOf(accounts, { list });
            if (!use) return undefined;
            const { account, pods } = use;
            const data = { role, account: formatRef(account), pods: plural(pods.length, 'Pod') };
            return ['roleMissingInUse', data];
          },
        },
      );
    }
    if (!options.checkSubjects) return;
    if (subjects.length === 0) report('noSubjects', { role }, at);
    else if (accounts.length === subjects.length && !accounts.some(account => get(ServiceAccount, account)))
      report(
        'subjectsMissing',
        { role, accounts: accounts.map(formatRef).join(', ') },
        { ...at, repair: () => correctSubject(binding, { list }) },
      );
  },

  evidence: ({ subjects = [] }) =>
    subjects.map(({ kind, namespace, name }) => `subject ${kind} ${namespace ? `${namespace}/` : ''}${name}`),
});
