import { Node } from 'kubefault/resources';
import { command, condition, defineCheck, excerpt, latest, showPodsOn, workerNodes } from 'kubefault/sdk';

const key = 'node.kubernetes.io/network-unavailable';

export default defineCheck({
  version: 2,
  title: 'No Node reports NetworkUnavailable',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/node/node-status/#condition',
  subject: Node,
  ignores: ['being-deleted'],
  grace: '3m',
  since: { condition: 'NetworkUnavailable' },
  messages: {
    unavailable: 'reports NetworkUnavailable, and accepts no new Pods: {problem}',
    everywhere: {
      escalates: 'unavailable',
      text: 'reports NetworkUnavailable, as every worker does, so no worker accepts new Pods: {problem}',
      severity: 'critical',
    },
    taintLeft: {
      text: 'accepts no new Pods because of the taint network-unavailable, but does not report NetworkUnavailable',
      repair: 'Test the network of the Node, and remove the taint.',
    },
  },
  repair: 'Repair the CNI agent of the Node, or its routes in the cloud.',
  causedBy: {
    'network/cni-agent-unavailable': 'same-node',
    'control-plane/cloud-controller-manager-missing': 'cluster-wide',
  },

  examine(node, { derive, list, report }) {
    const found = condition(node, 'NetworkUnavailable');
    if (found?.status === 'True') {
      const problem = excerpt(found.message || found.reason || 'no reason is reported');
      const isUsable = (other: Node): boolean =>
        derive(workerNodes).includes(other) && condition(other, 'NetworkUnavailable')?.status !== 'True';
      return report(
        'unavailable',
        { problem },
        {
          hasHealthyPeer: () => !derive(workerNodes).includes(node) || list(Node).some(isUsable),
          repair: () => ({ look: showPodsOn(node.metadata.name) }),
        },
      );
    }
    const taint = node.spec?.taints?.find(taint => taint.key === key);
    if (!taint) return;
    // The node controller removes the taint a moment after the condition has changed.
    const times = [taint.timeAdded, node.metadata.creationTimestamp, found?.lastTransitionTime];
    report(
      'taintLeft',
      {},
      {
        since: latest(times.flatMap(time => time ?? [])),
        repair: () => ({
          fix: command`kubectl taint node ${node.metadata.name} ${key}-`,
          warning: 'Run this only if the network of the Node works.',
        }),
      },
    );
  },
});
