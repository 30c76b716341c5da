import t from 'tap';
import { permissions } from '../../src/access/permissions.ts';
import { roleBindings, roles } from '../../src/access/roles.ts';
import { ApiServerMetrics, EtcdStatus, EventsOf, KubeletConfigz, PodLog } from '../../src/documents/index.ts';
import { Cluster } from '../../src/resources/cluster.ts';
import { Event } from '../../src/resources/event.ts';
import { Node } from '../../src/resources/node.ts';
import { Pod } from '../../src/resources/pod.ts';
import { Deployment, StatefulSet } from '../../src/resources/workloads.ts';

const wanted = {
  resources: [StatefulSet, Pod, Deployment, Cluster, Node, Event, Pod],
  documents: [PodLog, KubeletConfigz, EventsOf],
};

t.test('a role has one rule for each API group and verb, sorted and without duplicates', async t => {
  t.same(roles(permissions(wanted), 'gate'), [
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'gate' },
      rules: [
        { apiGroups: [''], resources: ['nodes/proxy', 'pods/log'], verbs: ['get'] },
        { apiGroups: [''], resources: ['events', 'nodes', 'pods'], verbs: ['list', 'watch'] },
        { apiGroups: ['apps'], resources: ['deployments', 'statefulsets'], verbs: ['list', 'watch'] },
      ],
    },
  ]);
});

t.test(
  'a Role has only namespaced resources, and a ClusterRole beside Roles only cluster-scoped resources',
  async t => {
    const [whole, ...parts] = roles(permissions(wanted, ['shop', 'other']), 'gate');
    t.match(whole, {
      kind: 'ClusterRole',
      rules: [
        { resources: ['nodes/proxy'], verbs: ['get'] },
        { resources: ['nodes'], verbs: ['list', 'watch'] },
      ],
    });
    t.equal(whole?.rules.length, 2);
    const mine = [
      { apiGroups: [''], resources: ['pods/log'], verbs: ['get'] },
      { apiGroups: [''], resources: ['events', 'pods'], verbs: ['list', 'watch'] },
      { apiGroups: ['apps'], resources: ['deployments', 'statefulsets'], verbs: ['list', 'watch'] },
    ];
    t.match(parts, [
      { kind: 'Role', metadata: { name: 'gate', namespace: 'shop' }, rules: mine },
      { kind: 'Role', metadata: { name: 'gate', namespace: 'other' }, rules: mine },
    ]);
    t.equal(parts.length, 2);
  },
);

t.test('there is no role without rules', async t => {
  t.same(roles([], 'gate'), []);
  t.same(
    roles(permissions({ resources: [Node], documents: [] }, ['shop']), 'gate').map(({ kind }) => kind),
    ['ClusterRole'],
  );
});

const printed = roles(permissions({ resources: [Node, Pod], documents: [] }, ['shop']), 'gate');
const apiGroup = 'rbac.authorization.k8s.io';

t.test('each role is bound in its own namespace', async t => {
  t.same(roleBindings(printed, 'system:serviceaccount:ci:gate'), [
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'gate' },
      roleRef: { apiGroup, kind: 'ClusterRole', name: 'gate' },
      subjects: [{ kind: 'ServiceAccount', namespace: 'ci', name: 'gate' }],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'RoleBinding',
      metadata: { name: 'gate', namespace: 'shop' },
      roleRef: { apiGroup, kind: 'Role', name: 'gate' },
      subjects: [{ kind: 'ServiceAccount', namespace: 'ci', name: 'gate' }],
    },
  ]);
});

t.test('a subject that is not a ServiceAccount is a User, whatever its name', async t => {
  for (const name of [
    'jane',
    'oidc:jane',
    'system:serviceaccount:ci',
    'system:serviceaccount:ci:a:b',
    'x system:serviceaccount:a:b',
  ])
    t.same(roleBindings(printed, name)[0]?.subjects, [{ kind: 'User', apiGroup, name }]);
});

t.test('a non-resource URL has its own rule, and exec is allowed in kube-system only', async t => {
  const [whole, system] = roles(permissions({ resources: [Node], documents: [ApiServerMetrics, EtcdStatus] }), 'gate');
  t.same(whole?.rules, [
    { apiGroups: [''], resources: ['nodes'], verbs: ['list', 'watch'] },
    { nonResourceURLs: ['/metrics'], verbs: ['get'] },
  ]);
  t.match(system, { kind: 'Role', metadata: { namespace: 'kube-system' } });
  t.same(
    system?.rules.map(({ verbs }) => verbs),
    [['create'], ['get']],
  );
});
