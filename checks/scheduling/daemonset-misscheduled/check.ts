import { DaemonSet, Node, Pod } from 'kubefault/resources';
import {
  announcesRemoval,
  defineCheck,
  formatTaint,
  isLive,
  isTaintOfCondition,
  lastWritten,
  later,
  plural,
  podOfDaemonSet,
  type Repair,
  tolerate,
  toRef,
  untolerated,
  withWarning,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No DaemonSet has a misscheduled Pod on a Node with an untolerated taint',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/#taints-and-tolerations',
  subject: DaemonSet,
  ignores: ['being-deleted'],
  reads: [Pod, Node],
  grace: '10m',
  messages: { misplaced: 'is misscheduled on {nodes} with an untolerated taint: {taints}' },
  repair: 'If the Node needs the DaemonSet, let the DaemonSet tolerate {taint}. Otherwise delete Pod {pod}.',
  fields: ['tolerations'],

  examine(set, { get, list, report }) {
    const { metadata, status } = set;
    if (!status?.numberMisscheduled) return;
    // The running Pods can have other tolerations than the current template.
    const template = podOfDaemonSet(set);
    const pods = list(Pod, { namespace: metadata.namespace, owner: toRef(set) }).filter(isLive);
    const misplaced = pods.flatMap(pod => {
      const node = get(Node, { name: pod.spec?.nodeName ?? '' });
      // While a Node is NotReady or is being removed, the controller also counts its Pods as misscheduled.
      const taints = node
        ? untolerated(template, node).filter(taint => !isTaintOfCondition(taint) && !announcesRemoval(taint))
        : [];
      return node && taints.length > 0 ? [{ pod, node, taints }] : [];
    });
    const [first] = misplaced;
    if (!first) return;
    const taints = [...new Set(misplaced.flatMap(({ taints }) => taints.map(formatTaint)))];
    const data = {
      nodes: plural(misplaced.length, 'Node'),
      taints: taints.join(', '),
      taint: taints[0] ?? '',
      pod: first.pod.metadata.name,
    };
    const since = later(
      lastWritten(metadata, 'spec'),
      ...misplaced.map(({ node }) => lastWritten(node.metadata, 'spec')),
    );
    // Deleting the Pod could take the network or the storage from the other Pods of the Node.
    const repair = (): Repair => ({
      ...withWarning('Runs the DaemonSet on all Nodes with this taint.', tolerate(set, first.taints)),
      advice: `If the Node does not need the DaemonSet, delete Pod ${data.pod} instead.`,
    });
    report('misplaced', data, {
      since,
      repair,
      related: misplaced.flatMap(({ node, pod }) => [toRef(node), toRef(pod)]),
    });
  },
});
