- when: it is ready and has a warning
  type: kafka.strimzi.io/v1beta2/Kafka
  is: healthy
  status: { conditions: [{ type: Warning, status: 'True', reason: KafkaStorage }, { type: Ready, status: 'True' }] }
- when: it is new
  type: kafka.strimzi.io/v1beta2/Kafka
  age: 5
  is: progressing
  status: { conditions: [{ type: NotReady, status: 'True', reason: Creating }] }
- when: a broker does not start
  type: kafka.strimzi.io/v1beta2/Kafka
  age: 5
  is: down
  status: { conditions: [{ type: NotReady, status: 'True', reason: TimeoutException }] }
- when: it is paused
  type: kafka.strimzi.io/v1beta2/Kafka
  is: normal
  status: { conditions: [{ type: ReconciliationPaused, status: 'True' }] }
- when: a task has failed
  type: kafka.strimzi.io/v1beta2/KafkaConnector
  is: degraded
  links: [KafkaConnect shop/events]
  metadata: { labels: { strimzi.io/cluster: events } }
  status:
    connectorStatus: { tasks: [{ state: RUNNING }, { state: FAILED }] }
    conditions: [{ type: Ready, status: 'True' }]
- when: it asks for fewer partitions
  type: kafka.strimzi.io/v1beta2/KafkaTopic
  is: degraded
  links: [Kafka shop/events]
  metadata: { labels: { strimzi.io/cluster: events } }
  status: { conditions: [{ type: Ready, status: 'False', reason: NotSupported }] }
- when: it is not managed
  type: kafka.strimzi.io/v1beta2/KafkaTopic
  is: normal
  metadata: { annotations: { strimzi.io/managed: 'false' } }
- when: its Secret has a prefix
  type: kafka.strimzi.io/v1beta2/KafkaUser
  is: healthy
  links: [Kafka shop/events, Secret shop/kafka-cart]
  metadata: { labels: { strimzi.io/cluster: events } }
  status: { secret: kafka-cart, conditions: [{ type: Ready, status: 'True' }] }
