import { EventsOf } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import { command, defineCheck, lookOnMachine, nodePressure } from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'No Node has PIDPressure',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/policy/pid-limiting/',
  subject: Node,
  enriches: [Pod, EventsOf],
  messages: {
    pressed: 'reports PIDPressure: {message}',
    everywhere: {
      text: 'reports PIDPressure, like every schedulable Node: {message}',
      severity: 'high',
    },
  },
  repair:
    'Stop the Pod that starts too many processes or threads, and set podPidsLimit for the kubelet. If the load is normal, raise kernel.pid_max.',
  ...nodePressure('PIDPressure', 'node.kubernetes.io/pid-pressure', ['EvictionThresholdMet'], node => ({
    look: lookOnMachine(node, command`ps -eo nlwp,pid,comm --sort=-nlwp | head`),
  })),
});
