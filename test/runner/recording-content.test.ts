import t from 'tap';
import type { Capability } from '../../src/resources/capability.ts';
import { Cluster } from '../../src/resources/cluster.ts';
import { Event } from '../../src/resources/event.ts';
import * as builtin from '../../src/resources/index.ts';
import { Node } from '../../src/resources/node.ts';
import { defineResource, isResource } from '../../src/resources/resource.ts';
import { resourcesToRecord } from '../../src/runner/recording-content.ts';

const allowed = new Set<Capability>(['api', 'events']);
const Backup = defineResource<unknown>()({
  id: 'acme.io/v1/Backup',
  plural: 'backups',
  namespaced: true,
  custom: true,
});

t.test('a recording has every built-in resource and the other resources of the plan, each once', async t => {
  const ids = resourcesToRecord({ resources: [Node, Backup, Event], allowed }).map(({ id }) => id);
  const all = Object.values<unknown>(builtin).filter(isResource);
  t.ok(all.length > 10);
  for (const { id, capability = 'api' } of all) t.equal(ids.includes(id), allowed.has(capability), id);
  t.ok(ids.includes(Backup.id) && ids.includes(Event.id));
  t.same(ids, [...new Set(ids)].toSorted());
});

t.test('resources that are not allowed are not recorded', async t => {
  t.same(resourcesToRecord({ resources: [], allowed: new Set() }), []);
});

t.test('every recording has the documents about the cluster, even if no check reads them', async t => {
  t.ok(resourcesToRecord({ resources: [], allowed }).some(({ id }) => id === Cluster.id));
});
