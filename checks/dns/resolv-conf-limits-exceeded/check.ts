import { Event, Node, Pod } from 'kubefault/resources';
import {
  command,
  defineCheck,
  earliest,
  eventTimes,
  excerpt,
  isLive,
  lookOnMachine,
  podEvents,
  type Reader,
  toRef,
} from 'kubefault/sdk';

/** The two kinds of entries that the kubelet drops, and the field of dnsConfig that can add such entries. */
const kinds = [
  { what: 'nameservers', dropped: /^Nameserver limits were exceeded.*?(?: is: (.*))?$/s, member: 'nameservers' },
  { what: 'search domains', dropped: /^Search Line limits were exceeded.*?(?: is: (.*))?$/s, member: 'searches' },
] as const;

/** A fact for `derive`: has the kubelet dropped an entry for any Pod? Most clusters have no such event. */
const hasDroppedEntries = ({ list }: Pick<Reader<typeof Event>, 'list'>): boolean =>
  list(Event).some(({ reason }) => reason === 'DNSConfigForming');

export default defineCheck({
  version: 1,
  title: 'No Node or Pod exceeds the resolv.conf limits for nameservers and search domains',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#known-issues',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Pod, Event],
  options: {
    window: { description: 'An older event does not count', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    node: {
      text: 'has more {what} in its resolv.conf than a Pod can use (DNSConfigForming), so its Pods only get {left}',
      repair: 'Shorten the resolvConf file of the kubelet, then replace the Pods with dnsPolicy Default.',
    },
    pod: {
      text: 'has more {what} than a Pod can use (DNSConfigForming), so it only gets {left}',
      repair: 'Remove entries from dnsConfig.{member} of the Pod.',
    },
  },

  examine(node, { derive, list, older, options, report }) {
    if (!derive(hasDroppedEntries)) return;
    const pods = list(Pod, { node: node.metadata.name }).filter(isLive);
    for (const { what, dropped, member } of kinds) {
      const found = pods.flatMap(pod => {
        const events = derive(podEvents)
          .of(pod)
          .filter(({ message = '', reason }) => reason === 'DNSConfigForming' && dropped.test(message))
          .map(event => ({ ...eventTimes(event), message: event.message ?? '' }))
          .filter(({ last }) => last === undefined || !older(last, options.window));
        const left = excerpt(dropped.exec(events.at(-1)?.message ?? '')?.[1] ?? 'some of them');
        const since = earliest(events.flatMap(({ first }) => first ?? []));
        return events.length > 0 ? [{ pod, left, since }] : [];
      });
      const hasOwn = ({ spec }: Pod): boolean => (spec?.dnsConfig?.[member] ?? []).length > 0;
      for (const { pod, left, since } of found.filter(({ pod }) => hasOwn(pod)))
        report(
          'pod',
          { what, left, member },
          { on: toRef(pod), key: member, since, fields: ['dnsConfig', 'dnsPolicy'] },
        );
      const fromNode = found.filter(({ pod }) => !hasOwn(pod));
      if (fromNode[0])
        report(
          'node',
          { what, left: fromNode[0].left },
          {
            key: member,
            repair: () => ({ look: lookOnMachine(node, command`cat /etc/resolv.conf`) }),
            since: earliest(fromNode.flatMap(({ since }) => since ?? [])),
            related: fromNode.slice(0, 5).map(({ pod }) => toRef(pod)),
          },
        );
    }
  },
});
