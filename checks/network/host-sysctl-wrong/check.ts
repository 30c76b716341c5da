import { NodeSettings } from 'kubefault/documents';
import { DaemonSet, Node } from 'kubefault/resources';
import { type Command, command, defineCheck, inOrder, onNode, type Repair, settingsOfMachine } from 'kubefault/sdk';

const ipv4 = 'net.ipv4.ip_forward';
const ipv6 = 'net.ipv6.conf.all.forwarding';

/** The file is read last at boot, so that its value wins. */
const turnOn = (name: string): Command =>
  command`sysctl -w ${name}=1 && echo ${name}=1 >> /etc/sysctl.d/zz-kubernetes.conf`;

const filterBridges = inOrder(
  command`modprobe br_netfilter && echo br_netfilter >> /etc/modules-load.d/kubernetes.conf`,
  turnOn('net.bridge.bridge-nf-call-iptables'),
);

export default defineCheck({
  version: 2,
  title: 'Every Node forwards the packets of its Pods',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/container-runtimes/#install-and-configure-prerequisites',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [DaemonSet],
  documents: [NodeSettings],
  messages: {
    forwarding: {
      text: 'does not forward packets: {name} is {value}',
      repair: 'Set {name} to 1 on the Node, now and in /etc/sysctl.d.',
    },
    bridge: {
      text: 'does not pass bridged traffic to iptables: net.bridge.bridge-nf-call-iptables is {value}',
      severity: 'medium',
      repair: 'Load the module br_netfilter on the Node, and set net.bridge.bridge-nf-call-iptables to 1.',
    },
  },

  examine(node, { cannotTell, derive, list, read, report, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { bridgeFilter = 'not loaded', forwarding, forwardingIPv6 } = settings;
    if (forwarding === undefined) return cannotTell('its host does not report net.ipv4.ip_forward');
    if (Object.hasOwn(node.metadata.annotations ?? {}, 'k8s.ovn.org/node-subnets'))
      return skip('uses OVN-Kubernetes, which sets forwarding for each interface');
    const addresses = addressesOfPods(node);
    const hasIpv6 = addresses.some(address => address.includes(':'));
    const hasIpv4 = !hasIpv6 || addresses.some(address => !address.includes(':'));
    const onThisNode = (fix: Command, warning?: string) => (): Repair => ({
      fix: onNode(node.metadata.name, fix),
      warning,
    });
    if (hasIpv4 && forwarding !== '1')
      report('forwarding', { name: ipv4, value: forwarding }, { repair: onThisNode(turnOn(ipv4)) });
    if (hasIpv6 && forwardingIPv6 === '0')
      report(
        'forwarding',
        { name: ipv6, value: forwardingIPv6 },
        {
          key: 'IPv6',
          repair: onThisNode(turnOn(ipv6), 'The Node then ignores router advertisements, unless accept_ra is 2.'),
        },
      );
    // Only some CNI plugins connect Pods with a Linux bridge.
    const hasBridge = list(DaemonSet).some(({ metadata }) => metadata.name.includes('flannel'));
    if (hasIpv4 && hasBridge && bridgeFilter !== '1')
      report('bridge', { value: bridgeFilter }, { repair: onThisNode(filterBridges) });
  },
});

/** Addresses in the IP families of the Node's Pods. Without podCIDRs, only the first family of the Node is certain. */
const addressesOfPods = ({ spec, status }: Node): readonly string[] =>
  spec?.podCIDRs ?? [status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? ''];
