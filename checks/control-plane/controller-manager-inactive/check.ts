import { Deployment, Lease, Namespace, Node, Pod, ServiceAccount } from 'kubefault/resources';
import {
  defineCheck,
  examineLeader,
  formatReadiness,
  formatRef,
  isControlPlaneNode,
  leaseAge,
  plural,
  type Reader,
  type Ref,
  type Repair,
  showComponentLogs,
  staticComponents,
  toRef,
  withNodes,
} from 'kubefault/sdk';
import { unhandledObjects } from './facts.ts';

const own = { kind: 'Lease', namespace: 'kube-system', name: 'kube-controller-manager' } as const;

const repair = (): Repair => ({ look: showComponentLogs(own.name) });

export default defineCheck({
  version: 2,
  title: 'A kube-controller-manager is active',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/leases/#leader-election',
  subject: Lease,
  expects: [own],
  reads: [Deployment, Namespace, ServiceAccount],
  enriches: [Pod, Node],
  grace: '2m',
  options: { maxAge: leaseAge },
  messages: {
    stale: 'was last renewed at {renewed}, by {holder}',
    neverRenewed: 'has no renewTime',
    noHolder: 'has no holderIdentity, so no kube-controller-manager is the leader',
    notHandled: 'does not exist, and no kube-controller-manager has reconciled {objects} since {since}',
  },
  repair: 'Correct the error in the log of kube-controller-manager. If there is no Pod, restore its manifest.',
  causedBy: {
    'control-plane/component-not-ready': 'related',
    'control-plane/component-error-logs': 'related',
    'control-plane/component-missing': 'related',
    'control-plane/component-unit-failed': 'related',
    'control-plane/removed-flag-in-manifest': 'related',
    'access/cluster-certs-expiring': 'related',
    'etcd/nospace-alarm': 'cluster-wide',
  },

  examine(lease, { cannotTell, list, older, options, report, skip }) {
    const leader = examineLeader(lease, own.name, { list }, time => older(time, options.maxAge));
    if (leader && 'skip' in leader) return skip(leader.skip);
    if (leader) return report(leader.message, leader.data, { since: leader.since, related: managers, repair });
    if (lease) return;
    const deployments = list(Deployment);
    const { text, since, refs } = unhandledObjects(deployments, list(Namespace), list(ServiceAccount));
    const data = { objects: text ?? '', since: since ?? 'an unknown time' };
    if (text !== undefined)
      return report('notHandled', data, {
        since,
        repair,
        *related(reader) {
          yield* refs;
          yield* managers(reader);
        },
      });
    if (deployments.length === 0)
      cannotTell('there is no Lease (leader election may be off), and no Deployment shows whether controllers run');
  },

  evidence: (lease, { derive, list }) => [
    `the holder has changed ${plural(lease.spec?.leaseTransitions ?? 0, 'time')}`,
    ...(derive(staticComponents).get(own.name) ?? []).map(formatReadiness),
    ...unhandledObjects(list(Deployment), list(Namespace), list(ServiceAccount)).refs.map(
      ref => `${formatRef(ref)} is not reconciled`,
    ),
  ],
});

/** The Pods of the controller manager, and all control plane Nodes. Any of these Nodes may lack its Pod. */
function* managers({ derive, list }: Pick<Reader<typeof Pod | typeof Node>, 'derive' | 'list'>): Generator<Ref> {
  yield* withNodes(derive(staticComponents).get(own.name) ?? []);
  yield* list(Node).filter(isControlPlaneNode).map(toRef);
}
