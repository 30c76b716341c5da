import t from 'tap';
import { permissions } from '../../src/access/permissions.ts';
import { ApiServerReadyz } from '../../src/documents/api-server-health.ts';
import { EventsOf, KubeletConfigz, KubeletHealthz, PodLog } from '../../src/documents/index.ts';
import { Cluster } from '../../src/resources/cluster.ts';
import { Event } from '../../src/resources/event.ts';
import { Node } from '../../src/resources/node.ts';
import { Pod } from '../../src/resources/pod.ts';
import { Deployment } from '../../src/resources/workloads.ts';

const documents = [ApiServerReadyz, EventsOf, KubeletConfigz, KubeletHealthz, PodLog];

t.test('each permission is listed once, sorted by group, verb and resource, with the checks that need it', async t => {
  t.same(permissions({ resources: [Pod, Deployment, Cluster, Node, Event], documents }), [
    { verb: 'get', group: '', resource: 'nodes/proxy', of: ['nodes/configz', 'nodes/healthz'] },
    { verb: 'get', group: '', resource: 'pods/log', of: ['pods/log'] },
    { verb: 'list', group: '', resource: 'events', of: ['events', 'v1/Event'] },
    { verb: 'list', group: '', resource: 'nodes', of: ['v1/Node'] },
    { verb: 'list', group: '', resource: 'pods', of: ['v1/Pod'] },
    { verb: 'list', group: 'apps', resource: 'deployments', of: ['apps/v1/Deployment'] },
  ]);
});

t.test(
  'with namespaces, namespaced resources are requested per namespace, and other resources cluster-wide',
  async t => {
    const asked = permissions({ resources: [Pod, Node], documents }, ['shop', 'other', 'shop']);
    t.same(
      asked.map(({ verb, resource, namespace }) => `${verb} ${resource} ${namespace ?? '*'}`),
      [
        'get nodes/proxy *',
        'list nodes *',
        'get pods/log shop',
        'list events shop',
        'list pods shop',
        'get pods/log other',
        'list events other',
        'list pods other',
      ],
    );
  },
);

t.test('the version and health endpoints of the API server need no permission', async t => {
  t.same(permissions({ resources: [Cluster], documents: [ApiServerReadyz] }), []);
});
