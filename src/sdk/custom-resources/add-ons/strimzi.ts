import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'kafka.strimzi.io', normal: ['ReconciliationPaused=True'], healthy: ['Ready=True'] };
/** A new object is NotReady with the reason Creating. */
const failing = ['NotReady=True and NotReady.reason!=Creating', 'NotReady=True for 15m', 'Ready=False'];
const operator = ['strimzi-cluster-operator'];
const ofKafka = ['Kafka metadata.labels["strimzi.io/cluster"]'];

export const strimzi: AddOn = {
  name: 'Strimzi',
  reference: 'https://strimzi.io/docs/operators/latest/deploying#con-custom-resources-status-str',
  sheets: [
    ...sheetsFor(['Kafka', 'KafkaConnect', 'KafkaBridge', 'KafkaMirrorMaker2'], {
      ...common,
      down: failing,
      operator,
      partsLabel: 'strimzi.io/cluster',
      repair: 'Correct what the message reports. After a TimeoutException, read the log of the Pod that is not Ready.',
    }),
    {
      ...common,
      kind: 'KafkaConnector',
      degraded: [...failing, 'status.connectorStatus.tasks[].state=FAILED'],
      operator,
      needs: ['KafkaConnect metadata.labels["strimzi.io/cluster"]'],
      repair: 'Correct the configuration of the connector. status.connectorStatus has the error of each task.',
    },
    {
      ...common,
      kind: 'KafkaTopic',
      normal: [...common.normal, 'metadata.annotations["strimzi.io/managed"]=false'],
      degraded: failing,
      needs: ofKafka,
      repair: 'Correct the settings of the topic. The number of partitions cannot decrease.',
    },
    {
      ...common,
      kind: 'KafkaUser',
      degraded: failing,
      needs: ofKafka,
      produces: ['Secret status.secret or metadata.name'],
      repair: 'Correct the authentication or the ACLs of the user.',
    },
  ],
};
