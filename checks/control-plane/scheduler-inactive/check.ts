import { Lease, Pod } from 'kubefault/resources';
import {
  defineCheck,
  examineLeader,
  formatReadiness,
  leaseAge,
  plural,
  type Repair,
  showComponentLogs,
  staticComponents,
  toRef,
  withNodes,
} from 'kubefault/sdk';
import { electsLeader, waitingPods, wasScheduled } from './facts.ts';

const own = { kind: 'Lease', namespace: 'kube-system', name: 'kube-scheduler' } as const;

const repair = (): Repair => ({ look: showComponentLogs(own.name) });

export default defineCheck({
  version: 3,
  title: 'A kube-scheduler is active',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/leases/#leader-election',
  subject: Lease,
  expects: [own],
  reads: [Pod],
  grace: '1m',
  options: { maxAge: leaseAge },
  messages: {
    stale: 'was last renewed at {renewed}, by {holder}',
    neverRenewed: 'has no renewTime',
    noHolder: 'has no holderIdentity, so no kube-scheduler is the leader',
    notConsidered: 'does not exist, and no scheduler has tried to schedule {pods}, Pending since {created}',
  },
  repair: 'Correct the error in the log of kube-scheduler. If there is no Pod, restore its manifest.',
  causedBy: {
    'control-plane/component-not-ready': 'related',
    'control-plane/component-error-logs': 'related',
    'control-plane/component-missing': 'cluster-wide',
    'control-plane/component-unit-failed': 'related',
    'control-plane/removed-flag-in-manifest': 'related',
    'access/cluster-certs-expiring': 'related',
    'etcd/nospace-alarm': 'cluster-wide',
  },

  examine(lease, { cannotTell, derive, list, older, options, report, skip }) {
    const schedulers = (): readonly Pod[] => derive(staticComponents).get(own.name) ?? [];
    const leader = examineLeader(lease, own.name, { list }, time => older(time, options.maxAge));
    if (leader && 'skip' in leader) return skip(leader.skip);
    if (leader)
      return report(leader.message, leader.data, { since: leader.since, related: withNodes(schedulers()), repair });
    if (lease) return;
    const { all, ignored, created } = waitingPods(list(Pod));
    // If a cluster has only one control plane Node, its installer may switch off leader election.
    if (all.length === 0 && !schedulers().some(electsLeader) && list(Pod).some(wasScheduled))
      return skip('there is no Lease, and no Pod waits for a Node');
    if (all.length === 0)
      return cannotTell('there is no Lease (leader election may be off), and no Pod waits for a Node');
    if (ignored.length === 0) return;
    const data = { pods: plural(ignored.length, 'Pod'), created: created ?? 'an unknown time' };
    const related = [...ignored.slice(0, 10).map(toRef), ...withNodes(schedulers())];
    report('notConsidered', data, { since: created, related, repair });
  },

  evidence: (lease, { derive, list }) => [
    `the holder has changed ${plural(lease.spec?.leaseTransitions ?? 0, 'time')}`,
    ...(derive(staticComponents).get(own.name) ?? []).map(formatReadiness),
    `${plural(waitingPods(list(Pod)).all.length, 'Pod')} without a Node`,
  ],
});
