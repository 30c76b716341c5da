import { Cluster, Node } from 'kubefault/resources';
import { command, defineCheck, excerpt, isReady, plural, type Repair, toRef } from 'kubefault/sdk';

const repair = (): Repair => ({ look: command`kubectl get nodes --show-labels` });

export default defineCheck({
  version: 1,
  title: 'Every expected Node exists',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/architecture/nodes/#management',
  subject: Cluster,
  reads: [Node],
  options: {
    expectedNodes: {
      description: 'Names of Nodes that must exist',
      type: 'array',
      items: { type: 'string', minLength: 1 },
      default: [] as readonly string[],
    },
    minReady: {
      description: 'How many Nodes must be Ready, by label: { "node.kubernetes.io/pool=web": 3, "": 5 }',
      type: 'object',
      additionalProperties: { type: 'integer', minimum: 0 },
      default: {} as Readonly<Record<string, number>>,
    },
  },
  messages: {
    missing: {
      text: 'is expected, but does not exist',
      repair:
        'Start the machine and its kubelet. If the Node was deleted, restart the kubelet, or join the machine again.',
    },
    tooFew: 'has {ready} with the label {label}, but expects {wanted}',
    tooFewInAll: 'has {ready}, but expects {wanted}',
  },
  repair: 'Start the missing machines, or find out why the autoscaler adds no Nodes.',
  causedBy: {
    'node/heartbeat-lost': 'related',
    'node/not-ready': 'related',
  },

  examine(_, { list, options, report, skip }) {
    const { expectedNodes, minReady } = options;
    if (expectedNodes.length === 0 && Object.keys(minReady).length === 0) return skip('no Node is expected');
    const nodes = list(Node);
    const names = new Set(nodes.map(({ metadata }) => metadata.name));
    for (const name of new Set(expectedNodes))
      if (!names.has(name)) report('missing', {}, { on: { kind: 'Node', name }, repair });
    for (const [label, wanted] of Object.entries(minReady)) {
      const [key = '', value] = label.split('=');
      const matching = nodes.filter(({ metadata: { labels = {} } }) => {
        if (value !== undefined) return labels[key] === value;
        return key === '' || Object.hasOwn(labels, key);
      });
      const number = matching.filter(isReady).length;
      if (number >= wanted) continue;
      const related = matching.filter(node => !isReady(node)).map(toRef);
      const ready = plural(number, 'Ready Node');
      if (label === '') report('tooFewInAll', { ready, wanted }, { related, repair });
      else report('tooFew', { ready, wanted, label: excerpt(label) }, { key: label, related, repair });
    }
  },
});
