import t from 'tap';
import { podControllers, podTemplates } from '../../src/sdk/workloads.ts';
import { collectFixture } from '../../src/sources/fixture.ts';

const workload = (kind: string, name: string, spec: object, namespace = 'shop', owner?: object) => ({
  apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1',
  kind,
  metadata: { name, namespace, ...(owner && { ownerReferences: [{ controller: true, ...owner }] }) },
  spec: { template: { metadata: { labels: { app: name } } }, ...spec },
});

t.test('every workload of a namespace has a template, at any replica count, except old ReplicaSets', async t => {
  const objects = [
    workload('Deployment', 'web', { replicas: 0 }),
    workload('StatefulSet', 'db', {}),
    workload('DaemonSet', 'agent', {}),
    workload('ReplicaSet', 'old', { replicas: 3, template: {} }),
    workload('ReplicaSet', 'web-5d8f', {}, 'shop', { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }),
    workload('Job', 'report', { suspend: true }),
    workload('Deployment', 'elsewhere', {}, 'other'),
  ];
  const asked: string[] = [];
  const list = (resource: (typeof podControllers)[number], { namespace }: { namespace: string }) => {
    asked.push(`${resource.id} ${namespace}`);
    return collectFixture(objects, resource, new Set()).objects.filter(
      ({ metadata }) => metadata.namespace === namespace,
    );
  };
  const templates = podTemplates({ list } as never);
  t.same(templates.in('shop'), [
    { of: { kind: 'Deployment', namespace: 'shop', name: 'web' }, labels: { app: 'web' }, isWanted: false },
    { of: { kind: 'StatefulSet', namespace: 'shop', name: 'db' }, labels: { app: 'db' }, isWanted: true },
    { of: { kind: 'DaemonSet', namespace: 'shop', name: 'agent' }, labels: { app: 'agent' }, isWanted: true },
    { of: { kind: 'ReplicaSet', namespace: 'shop', name: 'old' }, labels: {}, isWanted: true },
    { of: { kind: 'Job', namespace: 'shop', name: 'report' }, labels: { app: 'report' }, isWanted: false },
  ]);
  templates.in('shop');
  t.equal(asked.length, podControllers.length, 'a namespace is read once');
});

t.test('a Rollout keeps its former ReplicaSets, at 0 replicas', async t => {
  const rollout = { apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout', name: 'web' };
  const named = (sets: readonly ReturnType<typeof workload>[]): readonly string[] => {
    const list = (resource: (typeof podControllers)[number]) => collectFixture(sets, resource, new Set()).objects;
    return podTemplates({ list } as never)
      .in('shop')
      .map(({ of }) => of.name);
  };
  const former = workload('ReplicaSet', 'web-1', { replicas: 0 }, 'shop', rollout);
  t.same(named([former, workload('ReplicaSet', 'web-2', { replicas: 3 }, 'shop', rollout)]), ['web-2']);
  t.same(named([former]), ['web-1'], 'it is all that the Rollout has left to go by');
  t.same(named([former, workload('ReplicaSet', 'api-1', { replicas: 3 }, 'shop', { ...rollout, name: 'api' })]), [
    'web-1',
    'api-1',
  ]);
});
