import { Event, Node } from 'kubefault/resources';
import {
  command,
  defineCheck,
  eventTime,
  formatEvent,
  groupBy,
  isCordoned,
  latest,
  lookOnMachine,
  type Reader,
} from 'kubefault/sdk';

/** The kubelet creates these events when its Node is cordoned or uncordoned. */
const ofCordon = ['NodeNotSchedulable', 'NodeSchedulable'];

export default defineCheck({
  version: 1,
  title: 'No Node was rebooted recently without a cordon',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Event],
  options: {
    window: { description: 'Older events do not count', type: 'string', format: 'duration', default: '6h' },
  },
  messages: { rebooted: 'has rebooted without being cordoned' },
  repair: 'Find the reason in the log before the reboot, or in the events of the cloud provider.',
  causedBy: {
    'node/problem-condition': 'same-node',
    'node/system-oom': 'same-node',
  },

  examine(node, { derive, older, options, report, skip }) {
    if (isCordoned(node)) return skip('is cordoned');
    const events = (derive(eventsByNode).get(node.metadata.name) ?? []).filter(event => {
      const time = eventTime(event);
      return !time || !older(time, options.window);
    });
    const reboots = events.filter(({ reason }) => reason === 'Rebooted');
    if (reboots.length === 0) return;
    if (events.some(({ reason = '' }) => ofCordon.includes(reason))) return skip('was cordoned for its reboot');
    report(
      'rebooted',
      {},
      {
        since: latest(reboots.flatMap(event => eventTime(event) ?? [])),
        recurs: true,
        repair: () => ({
          look: lookOnMachine(node, command`journalctl -b -1 -n 100 --no-pager || journalctl --list-boots --no-pager`),
        }),
      },
    );
  },

  evidence: ({ metadata }, { derive }) => (derive(eventsByNode).get(metadata.name) ?? []).map(formatEvent),
});

/** A fact for `derive`: the events about reboots and cordons, by name of the Node. */
const eventsByNode = ({ list }: Reader<typeof Event>) =>
  groupBy(
    list(Event).filter(
      ({ involvedObject, reason = '' }) =>
        involvedObject?.kind === 'Node' && (reason === 'Rebooted' || ofCordon.includes(reason)),
    ),
    ({ involvedObject }) => involvedObject?.name ?? '',
  );
