import { Node, Pod } from 'kubefault/resources';
import { command, cordonedSince, defineCheck, isCordoned, isLive, ownerOf, plural } from 'kubefault/sdk';

/** Components of Kubernetes that write the spec of a Node, and never cordon the Node. */
const controllers = /^kube-|^kubelet$|controller-manager$/;

export default defineCheck({
  version: 1,
  title: 'No Node was left cordoned',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/',
  subject: Node,
  ignores: ['being-deleted'],
  enriches: [Pod],
  grace: '4h',
  options: {
    ignoreAnnotations: {
      description: 'Keys of annotations that mark intended maintenance',
      type: 'array',
      items: { type: 'string' },
      default: [] as readonly string[],
    },
  },
  messages: { cordoned: 'is cordoned (SchedulingDisabled), and accepts no new Pods' },
  repair: 'If the maintenance is over, uncordon the Node.',

  examine(node, { options, report }) {
    if (!isCordoned(node)) return;
    const annotations = Object.keys(node.metadata.annotations ?? {});
    if (options.ignoreAnnotations.some(key => annotations.includes(key))) return;
    report(
      'cordoned',
      {},
      {
        since: cordonedSince(node),
        path: ['spec', 'unschedulable'],
        repair: () => ({
          fix: command`kubectl uncordon ${node.metadata.name}`,
          warning: 'New Pods can run on the Node, so its maintenance must be over.',
        }),
      },
    );
  },

  evidence(node, { list }) {
    const writers = (node.metadata.managedFields ?? [])
      .filter(({ manager = '', owns }) => owns.includes('spec') && !controllers.test(manager))
      .toSorted((a, b) => (b.time ?? '').localeCompare(a.time ?? ''));
    const pods = list(Pod, { node: node.metadata.name }).filter(isLive);
    const daemons = pods.filter(pod => ['DaemonSet', 'Node'].includes(ownerOf(pod)?.kind ?? ''));
    const { cpu = '(unknown)', memory = '(unknown)' } = node.status?.allocatable ?? {};
    return [
      ...writers.slice(0, 1).map(({ manager, time }) => `last changed by ${manager} at ${time ?? 'an unknown time'}`),
      `${plural(pods.length, 'Pod')} on the Node, ${daemons.length} of them DaemonSet or static Pods`,
      `allocatable: CPU ${cpu}, memory ${memory}`,
    ];
  },
});
