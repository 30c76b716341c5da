import { PodLogSample } from 'kubefault/documents';
import { Cluster, Pod } from 'kubefault/resources';
import { componentOf, defineCheck, isLive, prefetch, showComponentLogs, toRef } from 'kubefault/sdk';

/** Matches the line that a member logs for a new leader. The group is the term, which increases with each election. */
const newLeader = /\b(?:elected leader \w+|changed leader from \w+ to \w+) at term (\d+)/;

export default defineCheck({
  version: 2,
  title: 'No etcd has frequent leader elections',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  subject: Cluster,
  reads: [Pod],
  documents: [PodLogSample],
  options: {
    maxChanges: { description: 'Normal leader changes per window', type: 'integer', minimum: 1, default: 3 },
    window: { description: 'Counting period, at most 15m', type: 'string', format: 'duration', default: '15m' },
  },
  messages: { frequent: 'has had {count} etcd leader changes since {since}' },
  repair: 'Give etcd a faster, dedicated disk, and reduce the load on the control plane Nodes.',
  causedBy: {
    'etcd/slow-disk': 'related',
    'capacity/node-cpu-saturated': 'related',
    'etcd/member-unhealthy': 'related',
  },

  examine(_, { cannotTell, list, older, options, read, report, skip }) {
    const members = list(Pod, { namespace: 'kube-system' }).filter(pod => isLive(pod) && componentOf(pod) === 'etcd');
    if (members.length === 0) return skip('has no static Pod of etcd');
    // On kOps, the container is etcd-manager.
    const keys = members.map(({ metadata, spec: { containers = [] } = {} }) => ({
      namespace: 'kube-system',
      pod: metadata.name,
      container: containers.find(({ name }) => name === 'etcd-manager')?.name ?? 'etcd',
    }));
    prefetch(read, PodLogSample, keys);
    const logs = keys.flatMap(key => read(PodLogSample, key) ?? []);
    /** When each term began. All members log the same elections. */
    const elections = new Map<string, string>();
    for (const { at, text } of logs) {
      const [, term] = newLeader.exec(text) ?? [];
      if (term === undefined) continue;
      if (at === undefined) return cannotTell('the log of etcd has no timestamps');
      if (!elections.has(term) && !older(at, options.window)) elections.set(term, at);
    }
    const [since] = [...elections.values()].toSorted();
    if (since !== undefined && elections.size > options.maxChanges)
      report(
        'frequent',
        { count: elections.size, since },
        { since, related: members.map(toRef), repair: () => ({ look: showComponentLogs('etcd') }) },
      );
  },
});
