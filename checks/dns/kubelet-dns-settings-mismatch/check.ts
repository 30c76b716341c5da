import { KubeletConfigz } from 'kubefault/documents';
import { ConfigMap, Node, Pod, Service } from 'kubefault/resources';
import {
  defineCheck,
  distributionOf,
  isBeingDeleted,
  isDnsService,
  isLive,
  isUnready,
  isVirtualNode,
  kubeadmNode,
  plural,
  type Reader,
  toRef,
} from 'kubefault/sdk';
import { type ClusterDns, mismatches, zonesOfCorefile } from './facts.ts';
import { repairOf } from './repair.ts';

const corefile = { namespace: 'kube-system', name: 'coredns' } as const;

export default defineCheck({
  version: 2,
  title: 'Every Ready Node has a clusterDNS and a clusterDomain that match cluster DNS',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#does-the-service-work-by-dns-name',
  subject: Node,
  reads: [Service, ConfigMap],
  documents: [KubeletConfigz],
  enriches: [Pod],
  keeps: ['ConfigMap kube-system/coredns data.Corefile'],
  options: {
    localCacheAddresses: {
      description: 'IP addresses of a node-local DNS cache, which are also valid in clusterDNS',
      type: 'array',
      items: { type: 'string' },
      default: ['169.254.20.10', '169.254.25.10'],
    },
  },
  messages: {
    noServer: 'has an empty clusterDNS in its kubelet configuration, but cluster DNS is at {wanted}',
    otherServer: 'gives its Pods the nameserver {found} (clusterDNS), but cluster DNS is at {wanted}',
    otherDomain: {
      text: 'gives its Pods the domain {found} (clusterDomain), but cluster DNS serves {wanted}',
      repair: 'Set clusterDomain of the kubelet on Node {object.name} to {wanted}, and restart the kubelet.',
    },
    everyNode: {
      text: 'does not match the clusterDNS and clusterDomain of any Ready Node ({nodes})',
      severity: 'critical',
      repair:
        'Change cluster DNS, not each Node: use the ClusterIP or the domain that the kubelets are configured with.',
    },
  },
  repair: 'Set clusterDNS of the kubelet on Node {object.name} to {wanted}, and restart the kubelet.',

  examine(node, { cannotTell, derive, get, list, options, read, report, settings, skip }) {
    const { name } = node.metadata;
    if (!isExamined(node)) return skip('is NotReady, virtual or being deleted, or runs its own cluster DNS');
    const config = read(KubeletConfigz, { node: name });
    const service =
      get(Service, { namespace: settings.dns.namespace, name: settings.dns.service }) ??
      list(Service).find(candidate => isDnsService(candidate, settings, { derive }));
    const { clusterIP, clusterIPs = [clusterIP ?? ''] } = service?.spec ?? {};
    const addresses = clusterIPs.filter(address => address !== '' && address !== 'None');
    if (!service || addresses.length === 0)
      return cannotTell('the cluster DNS Service does not exist, or has no ClusterIP');
    const configMap = get(ConfigMap, corefile);
    const zones = configMap ? zonesOfCorefile(configMap.data?.['Corefile'] ?? '') : [];
    const accepted = [...addresses, ...options.localCacheAddresses, ...(distributionOf(node).dnsAddresses ?? [])];
    const dns: ClusterDns = { addresses, accepted, zones };

    const found = mismatches(config, dns);
    // If no kubelet agrees with cluster DNS, cluster DNS has changed.
    const hasRightPeer = (): boolean =>
      derive(readyNodes)
        .slice(0, 20)
        .some(other => mismatches(read(KubeletConfigz, { node: other.metadata.name }), dns).length === 0);
    for (const { message, data } of found)
      report(message, data, {
        key: data.found,
        repair: reader => (kubeadmNode(reader) && hasRightPeer() ? repairOf(name, message, config, dns) : undefined),
      });
    if (zones.length === 0 && (configMap || config.clusterDomain !== settings.clusterDomain))
      cannotTell('no Corefile shows which domain cluster DNS serves');
    const ready = derive(readyNodes);
    if (found.length === 0 || ready[0]?.metadata.name !== name) return;
    // Each Node reads the configuration of its kubelet too, so the runner has fetched all configurations by now.
    if (ready.every(other => mismatches(read(KubeletConfigz, { node: other.metadata.name }), dns).length > 0))
      report('everyNode', { nodes: plural(ready.length, 'Node') }, { on: toRef(service) });
  },

  evidence: ({ metadata: { name: node } }, { list, read }) => {
    const { clusterDNS = [], clusterDomain = '(none)' } = read(KubeletConfigz, { node });
    const pods = list(Pod, { node }).filter(pod => isLive(pod) && usesClusterDns(pod));
    return [
      `clusterDNS: ${clusterDNS.join(', ') || '(none)'}; clusterDomain: ${clusterDomain}`,
      `Pods on this Node that use cluster DNS: ${pods.length}`,
    ];
  },
});

/** If a Node has no Ready condition, the check still examines the Node. */
const isExamined = (node: Node): boolean =>
  !isBeingDeleted(node) && !isUnready(node) && !isVirtualNode(node) && !distributionOf(node).embedsDns;

/** A fact for `derive`. */
const readyNodes = ({ list }: Reader<typeof Node>): readonly Node[] => list(Node).filter(isExamined);

/** https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy */
const usesClusterDns = ({ spec }: Pod): boolean =>
  spec?.dnsPolicy === 'ClusterFirstWithHostNet' || (spec?.dnsPolicy === 'ClusterFirst' && !spec.hostNetwork);
