import { NodeSettings } from 'kubefault/documents';
import { ConfigMap, EndpointSlice, Node, Pod, Service } from 'kubefault/resources';
import { defineCheck, isLive, joinSome, restartProxyPod, settingsOfMachine } from 'kubefault/sdk';
import { expectedRules, modeOf } from './facts.ts';

export default defineCheck({
  version: 3,
  title: 'Every Node has the iptables rules of all Services',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/networking/virtual-ips/',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [ConfigMap, EndpointSlice, Pod, Service],
  documents: [NodeSettings],
  keeps: [
    'ConfigMap kube-system/kube-proxy data["config.conf"]',
    'ConfigMap kube-system/kube-proxy-config data.config',
  ],
  grace: '1m',
  messages: { missing: 'has no iptables rules for {count} of {all} Services with ready endpoints: {services}' },
  repair: 'Restart kube-proxy on Node {object.name}, so that kube-proxy writes all rules again.',
  causedBy: {
    'kube-proxy/api-unreachable': 'same-node',
    'kube-proxy/pod-not-running': 'same-node',
    'kube-proxy/config-invalid': 'cluster-wide',
  },

  examine(node, { cannotTell, derive, get, list, read, report, skip }) {
    const { name: nodeName } = node.metadata;
    const labels = { matchLabels: { 'k8s-app': 'kube-proxy' } };
    const proxy = list(Pod, { namespace: 'kube-system', node: nodeName, labels }).find(isLive);
    if (!proxy) return skip('has no kube-proxy Pod');
    const mode = modeOf(proxy, { get });
    if (mode !== undefined && mode !== 'iptables') return skip('runs kube-proxy in another mode than iptables');
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { serviceChains, serviceChainsIPv6, serviceRules, serviceRulesIPv6 } = settings;
    const rules = new Set([serviceRules, serviceRulesIPv6].flatMap(text => text?.split('\n') ?? []));
    // IPVS has the chain, too, but no rule for each Service.
    if (mode === undefined && rules.size === 0)
      return skip('has no iptables rules, and does not show the mode of kube-proxy');
    const isRead = { IPv4: serviceChains ?? serviceRules, IPv6: serviceChainsIPv6 };
    if (!isRead.IPv4 && !isRead.IPv6) return skip('has no iptables-save');
    const expected = list(Service)
      .map(service => ({
        name: `${service.metadata.namespace}/${service.metadata.name}`,
        wanted: expectedRules(service, nodeName, { list }).filter(({ family }) => isRead[family]),
      }))
      .filter(({ wanted }) => wanted.length > 0);
    const missing = expected.filter(({ wanted }) => wanted.some(({ rule }) => !rules.has(rule)));
    const data = {
      count: missing.length,
      all: expected.length,
      services: joinSome(
        missing.map(({ name }) => name),
        3,
      ),
    };
    if (missing.length > 0) report('missing', data, { repair: () => restartProxyPod(proxy) });
  },
});
