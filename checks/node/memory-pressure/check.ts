import { EventsOf } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import { command, defineCheck, lookOnMachine, nodePressure } from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'No Node has MemoryPressure',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/',
  subject: Node,
  enriches: [Pod, EventsOf],
  messages: {
    pressed: 'reports MemoryPressure: {message}',
    everywhere: {
      text: 'reports MemoryPressure, like every schedulable Node: {message}',
      severity: 'high',
    },
  },
  repair:
    'Find the workload that uses the memory. Give that workload a memory limit, or move the workload to another Node.',
  causedBy: { 'capacity/node-memory-low': 'same-node' },
  ...nodePressure(
    'MemoryPressure',
    'node.kubernetes.io/memory-pressure',
    ['EvictionThresholdMet', 'SystemOOM'],
    node => ({ look: lookOnMachine(node, command`ps -eo rss,pid,comm --sort=-rss | head`) }),
  ),
});
