import { earlier } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  componentOf,
  defineCheck,
  kubeadmNode,
  prefetch,
  type Repair,
  restartStaticPods,
  staticComponents,
  toRef,
} from 'kubefault/sdk';
import { dataDir, startOf } from './facts.ts';

const EarlierPod = earlier(Pod);
const users = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

export default defineCheck({
  version: 1,
  title: 'Every control plane component has restarted since the etcd data directory changed',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster',
  subject: Pod,
  ignores: ['being-deleted'],
  documents: [EarlierPod],
  options: {
    slack: {
      description: 'How long before etcd a component may have started',
      type: 'string',
      format: 'duration',
      default: '10s',
    },
  },
  messages: {
    stale: {
      text: 'has been running since {started}, but etcd started with another data directory at {restored}',
      confidence: 'suspected',
    },
  },
  repair: 'Restart {component} on Node {node}.',
  causedBy: { 'maintenance/etcd-revision-regression': 'cluster-wide' },

  examine(pod, { cannotTell, derive, list, options, read, report, skip }) {
    const component = componentOf(pod);
    if (!component || !users.includes(component)) return skip('is not a component that caches objects');
    const members = derive(staticComponents).get('etcd') ?? [];
    if (members.length === 0) return skip('no etcd runs as a static Pod');
    if (members.some(member => dataDir(member) === undefined)) return skip('etcd has no --data-dir flag');
    const keys = members.map(({ metadata: { namespace, name } }) => ({ namespace, name }));
    prefetch(read, EarlierPod, keys);
    const moved = members.filter((member, i) => {
      const { object } = read(EarlierPod, keys[i] ?? { name: '' });
      if (!object) return false;
      const dirs = [dataDir(member), dataDir({ ...object, metadata: member.metadata })];
      if (dirs.includes('unknown')) cannotTell('the etcd data directory is unknown');
      return !dirs.includes(undefined) && !dirs.includes('unknown') && dirs[0] !== dirs[1];
    });
    if (moved.length === 0) return;
    const started = startOf(pod, component);
    const starts = moved.map(member => startOf(member, 'etcd'));
    if (!started || starts.includes(undefined)) return cannotTell('the start time of a component is unknown');
    const restored = starts.flatMap(time => time ?? []).toSorted((a, b) => Date.parse(b) - Date.parse(a))[0] ?? started;
    if (Date.parse(started) + options.slack >= Date.parse(restored)) return;
    const { nodeName: node = '(none)' } = pod.spec ?? {};
    const data = { started, restored, component, node };
    const repair = (): Repair | undefined =>
      kubeadmNode({ list }) === undefined
        ? undefined
        : { fix: restartStaticPods(node, [component]), warning: `Restarts ${component} on this Node.` };
    report('stale', data, { since: restored, related: moved.map(toRef), repair });
  },
});
