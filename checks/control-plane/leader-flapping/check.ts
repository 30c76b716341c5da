import { EventsOf, earlier } from 'kubefault/documents';
import { Lease, Pod } from 'kubefault/resources';
import {
  defineCheck,
  eventTime,
  excerpt,
  formatDuration,
  plural,
  showComponentLogs,
  toRef,
  withNodes,
} from 'kubefault/sdk';
import { describeLead, growthOf } from './facts.ts';

const EarlierLease = earlier(Lease);
const names = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'];

export default defineCheck({
  version: 1,
  title: 'No control plane component changes its leader often',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/leases/#leader-election',
  subject: Lease,
  documents: [EarlierLease],
  enriches: [Pod, EventsOf],
  options: {
    maxTransitions: { description: 'Normal leader changes per window', type: 'integer', minimum: 1, default: 3 },
    window: { description: 'Period for counting leader changes', type: 'string', format: 'duration', default: '1h' },
  },
  messages: { flapping: 'has changed its leader {times} since {from}; up to {allowed} in {window} are normal' },
  repair:
    'Find out in the log of the earlier leader why the Lease was lost. The usual cause is a slow etcd or API server.',
  causedBy: {
    'etcd/slow-disk': 'related',
    'etcd/leader-changes-frequent': 'cluster-wide',
    'control-plane/component-not-ready': 'related',
  },

  examine(lease, { cannotTell, older, options, read, report, skip }) {
    const { name, namespace = '' } = lease.metadata;
    if (namespace !== 'kube-system' || !names.includes(name)) return skip('is not a control plane Lease');
    const { maxTransitions: allowed, window } = options;
    const { acquireTime: since, leaseTransitions = 0 } = lease.spec ?? {};
    // If the leader has changed only a few times ever, or not recently, no comparison is needed.
    if (leaseTransitions <= allowed || (since && older(since, window))) return;
    const { count, from, unbroken } = growthOf(lease, read(EarlierLease, { namespace, name }));
    if (count <= allowed && !unbroken.some(time => older(time, window)))
      return cannotTell('the earlier recording is within the window, so older leader changes are not known');
    if (count <= allowed) return;
    // If the count covers more than one window, the average per window must exceed the allowed number.
    if (older(from, (window * count) / allowed))
      return cannotTell('has changed its leader often, but some changes may be older than the window');
    const components = { matchExpressions: [{ key: 'component', operator: 'In', values: [name, 'etcd'] }] };
    const data = { times: plural(count, 'time'), from, allowed, window: formatDuration(window) };
    report('flapping', data, {
      since,
      related: ({ list }) => withNodes(list(Pod, { namespace, labels: components })),
      repair: () => ({ look: showComponentLogs(name, true) }),
    });
  },

  evidence: (lease, { read }) => {
    const { object, to } = read(EarlierLease, { namespace: 'kube-system', name: lease.metadata.name });
    const events = read(EventsOf, toRef(lease)).filter(({ reason }) => reason === 'LeaderElection');
    return [
      `now ${describeLead(lease)}; at ${to} ${object ? describeLead(object) : 'there was no such Lease'}`,
      ...events.map(event => `${eventTime(event)} ${excerpt(event.message ?? '', 120)}`),
    ];
  },
});
