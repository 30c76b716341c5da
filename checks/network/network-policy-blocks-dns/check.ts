import { Namespace, NetworkPolicy, Pod, Service } from 'kubefault/resources';
import {
  type AllowRule,
  allowRules,
  allowsAddress,
  allowsPod,
  allowsPort,
  declaredPorts,
  defineCheck,
  findClusterDns,
  isDnsService,
  isLive,
  isUnderPolicy,
  jsonPatch,
  lastingLabels,
  nameSome,
  type Repair,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No NetworkPolicy blocks egress to cluster DNS for Pods that need to resolve names',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-deny-all-egress-traffic',
  subject: NetworkPolicy,
  ignores: ['being-deleted'],
  reads: [Namespace, Pod, Service],
  // The policy that allows DNS is often created moments later.
  grace: '1m',
  since: { written: 'spec' },
  messages: {
    noDns: {
      text: 'allows some egress from {pods}, but no NetworkPolicy allows egress to cluster DNS',
      // A policy of another kind, such as CiliumNetworkPolicy, may allow the queries.
      confidence: 'suspected',
      repair: 'Allow egress to port {port}, UDP and TCP, in namespace {dns}.',
    },
  },
  fields: ['spec.egress'],

  examine(policy, { derive, get, list, report, settings, skip }) {
    if (!allowRules(policy, 'Egress')?.some(reachesByName)) return skip('allows no egress that needs DNS');
    const { namespace = '' } = policy.metadata;
    const servers = findClusterDns(settings, { derive, list }).live();
    if (servers.length === 0) return skip('no Pod of cluster DNS is known');
    const pods = list(Pod, { namespace }).filter(
      pod => isLive(pod) && isUnderPolicy(pod, policy) && (pod.spec?.dnsPolicy ?? 'ClusterFirst') === 'ClusterFirst',
    );
    if (pods.length === 0) return skip('selects no Pod that uses cluster DNS');

    const service = list(Service).find(found => isDnsService(found, settings, { derive }));
    const caches = list(Pod, { namespace: 'kube-system', labels: nodeLocalCache.labels });
    const addresses = [...(caches.length > 0 ? nodeLocalCache.addresses : []), ...(service?.spec?.clusterIPs ?? [])];
    const allowsDns = (rule: AllowRule): boolean =>
      servers.some(
        server =>
          dnsPortsOf(server).some(port => allowsPort(rule, { port, protocol: 'UDP' }, server)) &&
          (allowsPod(rule, server, { get }) || addresses.some(address => allowsAddress(rule, address))),
      );
    const allowing = list(NetworkPolicy, { namespace }).filter(other => allowRules(other, 'Egress')?.some(allowsDns));
    const blocked = pods.filter(pod => !allowing.some(other => isUnderPolicy(pod, other)));
    const [server] = servers;
    if (blocked.length === 0 || !server) return;
    const data = {
      pods: `${blocked.length === 1 ? 'Pod' : 'Pods'} ${nameSome(blocked, 3)}`,
      port: dnsPortsOf(server)[0] ?? 53,
      dns: server.metadata.namespace ?? '',
    };
    report('noDns', data, {
      related: blocked.slice(0, 10).map(toRef),
      repair: () => allowDns(policy, server, data.port, caches.length > 0 ? addresses : []),
    });
  },
});

/**
 * The usual IP address of NodeLocal DNSCache, the address that kubespray uses, and the labels of its Pods.
 * https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/
 */
const nodeLocalCache = {
  addresses: ['169.254.20.10', '169.254.25.10'],
  labels: { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['node-local-dns', 'nodelocaldns'] }] },
};

/** The ports of a DNS Pod for queries over UDP. NetworkPolicies apply to these ports, not to Service ports. */
const dnsPortsOf = (server: Pod): readonly number[] => {
  const declared = declaredPorts(server).filter(({ protocol }) => protocol === 'UDP');
  return declared.length > 0 ? declared.flatMap(({ containerPort }) => containerPort ?? []) : [53];
};

/** Does a rule allow destinations that Pods usually find by name? A rule for single addresses does not. */
const reachesByName = ({ peers }: AllowRule): boolean =>
  peers.length === 0 || peers.some(({ ipBlock }) => !ipBlock || ipBlock.cidr?.endsWith('/0'));

/** Adds a rule for the Pods of cluster DNS. A cache on the Node has no Pod IP address, so it needs its `addresses`. */
function allowDns(policy: NetworkPolicy, { metadata }: Pod, port: number, addresses: readonly string[]): Repair {
  const app = metadata.labels?.['k8s-app'];
  const servers = {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': metadata.namespace } },
    podSelector: { matchLabels: app ? { 'k8s-app': app } : lastingLabels(metadata.labels) },
  };
  const blocks = addresses.map(address => ({ ipBlock: { cidr: `${address}/${address.includes(':') ? 128 : 32}` } }));
  const value = { to: [servers, ...blocks], ports: ['UDP', 'TCP'].map(protocol => ({ protocol, port })) };
  const fix = jsonPatch(policy, { op: 'add', path: ['spec', 'egress', '-'], value });
  return { fix, warning: 'Allows DNS queries from all Pods of the policy.' };
}
