import type { AddOn } from '../sheet.ts';

const common = {
  normal: ['metadata.annotations["eck.k8s.elastic.co/managed"]=false'],
  healthy: ['status.health=green'],
  operator: ['elastic-operator'],
};
/** These kinds are red until their first Pod is Ready. */
const clients = { kibana: 'Kibana', apm: 'ApmServer', beat: 'Beat', agent: 'Agent', logstash: 'Logstash' };

export const elastic: AddOn = {
  name: 'Elastic Cloud on Kubernetes',
  reference: 'https://www.elastic.co/docs/reference/cloud-on-k8s/api-docs',
  sheets: [
    {
      ...common,
      group: 'elasticsearch.k8s.elastic.co',
      kind: 'Elasticsearch',
      down: ['status.health=red', 'status.phase=Invalid', 'status.health=unknown for 15m'],
      degraded: [
        'status.phase=Stalled',
        'status.phase=ApplyingChanges for 2h',
        // A single node cannot place replicas, and is always yellow.
        'status.health=yellow and status.availableNodes!=1 for 2h',
      ],
      healthy: ['status.health=green|yellow'],
      partsLabel: 'elasticsearch.k8s.elastic.co/cluster-name',
      repair:
        'If the health is red or yellow, a shard is unassigned: GET _cluster/allocation/explain says why. If the phase is Invalid, the events name the field.',
    },
    ...Object.entries(clients).map(([name, kind]) => ({
      ...common,
      group: `${name}.k8s.elastic.co`,
      kind,
      degraded: ['status.health=red for 10m', 'status.health=yellow for 1h'],
      needs: ['Elasticsearch spec.elasticsearchRef or spec.elasticsearchRefs[]'],
      repair: 'Read the log of its Pod, and check the association with Elasticsearch.',
    })),
  ],
};
