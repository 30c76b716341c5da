- when: it is green
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  is: healthy
  status: { health: green, phase: Ready, availableNodes: 3 }
- when: a single node is yellow
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  is: healthy
  status: { health: yellow, phase: Ready, availableNodes: 1 }
- when: it restarts its nodes
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  age: 20
  is: progressing
  status: { health: yellow, phase: ApplyingChanges, availableNodes: 2 }
- when: replicas stay unassigned
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  is: degraded
  status: { health: yellow, phase: Ready, availableNodes: 3 }
- when: a primary shard is unassigned
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  is: down
  status: { health: red, phase: Ready }
- when: the operator cannot reach it
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  is: down
  status: { health: unknown, phase: ApplyingChanges }
- when: it is not managed
  type: elasticsearch.k8s.elastic.co/v1/Elasticsearch
  is: normal
  metadata: { annotations: { eck.k8s.elastic.co/managed: 'false' } }
  status: { health: unknown }
- when: no Pod is Ready
  type: kibana.k8s.elastic.co/v1/Kibana
  is: degraded
  links: [Elasticsearch shop/logs]
  spec: { elasticsearchRef: { name: logs } }
  status: { health: red }
- when: it has a list of outputs
  type: agent.k8s.elastic.co/v1alpha1/Agent
  is: healthy
  links: [Elasticsearch data/logs]
  spec: { elasticsearchRefs: [{ name: logs, namespace: data }] }
  status: { health: green }
