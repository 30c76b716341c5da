import {
  Cluster,
  ClusterRole,
  ClusterRoleBinding,
  DaemonSet,
  Deployment,
  Pod,
  Role,
  RoleBinding,
  ServiceAccount,
} from 'kubefault/resources';
import { defineCheck, parseVersion, podSpecOf, toRef, versionOfImage } from 'kubefault/sdk';
import { authorization, components, lackingPermissions, needsOf } from './facts.ts';
import { repairOf } from './repair.ts';

const apiServers = { namespace: 'kube-system', labels: { matchLabels: { component: 'kube-apiserver' } } };

export default defineCheck({
  version: 2,
  title: 'Every system component has the RBAC permissions that it needs',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings',
  subject: ClusterRole,
  expects: [...components.keys()].map(name => ({ kind: 'ClusterRole', name })),
  reads: [ClusterRoleBinding, Role, RoleBinding, ServiceAccount, Pod, Deployment, DaemonSet, Cluster],
  options: {
    matrix: {
      description: 'Replaces the required permissions, by ClusterRole: { "system:coredns": ["list,watch services"] }',
      type: 'object',
      additionalProperties: { type: 'array', items: { type: 'string', pattern: '^[a-z,]+ [^ ]+( [^ /]+/[^ /]+)?$' } },
      default: {} as Readonly<Record<string, readonly string[]>>,
    },
  },
  messages: {
    absent: 'does not exist, and {identity} is forbidden to {lacks}',
    reduced: 'does not grant enough: {identity} is forbidden to {lacks}',
    probablyAbsent: {
      text: 'does not exist, and {identity} is forbidden to {lacks}, unless another authorizer allows it',
      confidence: 'suspected',
    },
    probablyReduced: {
      text: 'does not grant enough: {identity} is forbidden to {lacks}, unless another authorizer allows it',
      confidence: 'suspected',
    },
  },
  repair: 'Restore the role and its binding. The API server restores its own roles when it starts.',
  causedBy: { 'access/role-binding-dangling': 'related' },

  examine(role, { absent, get, list, options, report, skip }) {
    const name = role?.metadata.name ?? absent?.name ?? '';
    const component = components.get(name);
    if (!component) return skip('is not the ClusterRole of an examined component');
    // A component without a ServiceAccount is part of every cluster, even if no Pod shows the component.
    const { account, user } = component.identity;
    const workloads = [Deployment, DaemonSet, Pod].flatMap(of => list(of, { namespace: 'kube-system' }));
    const own = workloads.filter(workload =>
      account
        ? podSpecOf(workload)?.serviceAccountName === account.name
        : `system:${workload.metadata.labels?.['component']}` === name,
    );
    if (account && own.length === 0 && !get(ServiceAccount, account)) return skip('its component is not installed');
    const decidedBy = authorization(list(Pod, apiServers));
    if (decidedBy === 'none') return skip('the API server does not use RBAC');
    const images = own.map(workload => podSpecOf(workload)?.containers?.[0]?.image);
    // A managed control plane shows no Pods. Its components have the version of the cluster.
    const released = account || own.length > 0 ? undefined : get(Cluster, { name: 'cluster' })?.version;
    const versions = [...images.map(versionOfImage), parseVersion(released)].filter(version => version !== undefined);
    const lacking = lackingPermissions(component, options.matrix[name] ?? needsOf(component, versions), { get, list });
    if (lacking.length === 0) return;
    const bindings = list(ClusterRoleBinding).filter(
      ({ roleRef, subjects }) => roleRef?.name === name || subjects?.some(subject => subject.name === account?.name),
    );
    const more = lacking.length > 4 ? `; and ${lacking.length - 4} more` : '';
    const data = { identity: user, lacks: `${lacking.slice(0, 4).join('; ')}${more}` };
    const at = { related: [...bindings, ...own.slice(0, 10)].map(toRef), repair: repairOf(name, component, lacking) };
    if (decidedBy === 'rbac') report(role ? 'reduced' : 'absent', data, at);
    else report(role ? 'probablyReduced' : 'probablyAbsent', data, at);
  },

  evidence: ({ metadata }, { list }) => {
    const bindings = list(ClusterRoleBinding).filter(({ roleRef }) => roleRef?.name === metadata.name);
    return bindings.map(
      ({ metadata, subjects = [] }) =>
        `bound by ${metadata.name} to ${subjects.map(({ kind, name }) => `${kind} ${name}`).join(', ') || 'nobody'}`,
    );
  },
});
