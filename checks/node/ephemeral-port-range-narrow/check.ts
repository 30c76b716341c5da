import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, onNode, type Repair, settingsOfMachine } from 'kubefault/sdk';

/** The default of Linux. The range begins above the default range of NodePorts. */
const defaultRange = { from: 32_768, to: 60_999 };

export default defineCheck({
  version: 2,
  title: 'Every Node has enough ephemeral ports for outgoing connections',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  options: {
    minPorts: { description: 'Minimum number of ephemeral ports', type: 'integer', minimum: 1, default: 8192 },
    maxUsedPercent: {
      description: 'How many ephemeral ports may be in use, in percent',
      type: 'integer',
      minimum: 1,
      maximum: 100,
      default: 80,
    },
  },
  messages: {
    narrow: 'has only {count} ephemeral ports: net.ipv4.ip_local_port_range is {range}',
    used: {
      text: 'uses {used} of its {count} ephemeral ports',
      severity: 'high',
      repair:
        'Find the program with the most connections on Node {object.name}, and let the program reuse its connections.',
    },
  },
  repair:
    'Widen net.ipv4.ip_local_port_range on Node {object.name}, or reserve fewer ports in net.ipv4.ip_local_reserved_ports.',

  examine(node, { cannotTell, derive, options, read, report, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { connectionsToOnePeer, ports = '', reservedPorts = '', sockets = '' } = settings;
    const [first = Number.NaN, last = Number.NaN] = ports.split(/\s+/).map(Number);
    if (Number.isNaN(first + last)) return cannotTell('net.ipv4.ip_local_port_range could not be read');
    const count = last - first + 1 - countReserved(reservedPorts, first, last);
    const { name } = node.metadata;
    if (count < options.minPorts) {
      const [from, to] = [Math.min(first, defaultRange.from), Math.max(last, defaultRange.to)];
      const isEnough = to - from + 1 - countReserved(reservedPorts, from, to) >= options.minPorts;
      const repair = (): Repair => (isEnough ? setRange(name, from, to) : {});
      report('narrow', { count, range: `${first} to ${last}` }, { repair });
    }
    const [, inUse = 0, timeWait = 0] = /^TCP: inuse (\d+) .*\btw (\d+)/m.exec(sockets)?.map(Number) ?? [];
    // Connections to different peers share ports. Older recordings have only the sum.
    const used = Math.min(inUse + timeWait, Number(connectionsToOnePeer || Number.POSITIVE_INFINITY));
    if (used >= (count * options.maxUsedPercent) / 100)
      report('used', { used, count }, { repair: () => ({ look: onNode(name, command`ss -tnp | head -n 100`) }) });
  },
});

/** Counts the ports of a list such as `8080,9148-9150` that are in the range. */
const countReserved = (list: string, first: number, last: number): number =>
  list
    .split(',')
    .map(part => {
      const [from = 0, to = from] = part.split('-').map(Number);
      return Math.max(0, Math.min(to, last) - Math.max(from, first) + 1);
    })
    .reduce((sum, ports) => sum + ports, 0);

/** The last file in /etc/sysctl.d wins at the next boot. */
function setRange(node: string, from: number, to: number): Repair {
  const [setting, file] = [`net.ipv4.ip_local_port_range=${from} ${to}`, '/etc/sysctl.d/zz-ports.conf'];
  return { fix: onNode(node, command`echo ${setting} >> ${file} && sysctl -p ${file}`) };
}
