import { EndpointSlice, Namespace, NetworkPolicy, Pod, Service } from 'kubefault/resources';
import {
  allowRules,
  allowsPod,
  allowsPort,
  defineCheck,
  formatRef,
  isLive,
  isUnderPolicy,
  latest,
  type Repair,
  restorePolicy,
  selectedPods,
  servicesNeededBy,
  toRef,
} from 'kubefault/sdk';
import { neededPorts } from './facts.ts';
import { allowClient } from './repair.ts';

/** A policy of another kind, such as CiliumNetworkPolicy, may allow the traffic. */
const confidence = 'suspected';

export default defineCheck({
  version: 3,
  title: 'No NetworkPolicy blocks a Pod from a Service that the Pod is configured to reach',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/network-policies/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [EndpointSlice, Namespace, NetworkPolicy, Service],
  // Often a policy that denies everything is created moments before the policies that allow something.
  grace: '1m',
  messages: {
    notAdmitted: {
      text: 'needs {service}, but the NetworkPolicies of the Service deny ingress from the Pod: {policies}',
      confidence,
      repair: 'Allow ingress from the Pod in NetworkPolicy {namespace}/{policy}.',
    },
    notLetOut: {
      text: 'needs {service}, but the NetworkPolicies of the Pod deny egress to the Service: {policies}',
      confidence,
      repair: 'Allow egress to the Pods of the Service in NetworkPolicy {namespace}/{policy}.',
    },
  },
  fields: ['spec.ingress', 'spec.egress', 'spec.podSelector', 'policyTypes'],
  causedBy: { 'network/network-policy-isolates-service': 'related' },

  examine(pod, { get, list, report, skip }) {
    const { containers = [], initContainers = [], hostNetwork } = pod.spec ?? {};
    const needed = servicesNeededBy(pod, [...initContainers, ...containers], { get });
    if ([pod.metadata, ...needed].every(({ namespace }) => list(NetworkPolicy, { namespace }).length === 0))
      return skip('no NetworkPolicy exists in its namespace, or beside its Services');
    if (hostNetwork) return skip('uses hostNetwork');
    if (!pod.status?.podIPs?.length) return skip('has no IP address yet');
    for (const ref of needed) {
      const service = get(Service, ref);
      if (!service || Object.keys(service.spec?.selector ?? {}).length === 0) continue;
      const servers = selectedPods(service, { list }).filter(isLive);
      // No policy keeps a Pod from reaching itself.
      if (servers.some(server => formatRef(toRef(server)) === formatRef(toRef(pod)))) continue;
      const ports = neededPorts(pod, service, { get, list });

      /** The policies that block traffic to every server, in one direction. Empty: a server is reachable. */
      const blockingPolicies = (
        direction: 'Egress' | 'Ingress',
        stateOf = (policy: NetworkPolicy): NetworkPolicy => policy,
      ): readonly NetworkPolicy[] => {
        const isEgress = direction === 'Egress';
        const namespace = (isEgress ? pod : service).metadata.namespace ?? '';
        const policies = list(NetworkPolicy, { namespace })
          .map(stateOf)
          .filter(policy => allowRules(policy, direction));
        const involved = new Set<NetworkPolicy>();
        for (const server of servers) {
          const [selected, peer] = isEgress ? [pod, server] : [server, pod];
          const applying = policies.filter(policy => isUnderPolicy(selected, policy));
          const rules = applying.flatMap(policy => allowRules(policy, direction) ?? []);
          const isOpen = rules.some(
            rule => allowsPod(rule, peer, { get }) && ports.some(port => allowsPort(rule, port, server)),
          );
          if (applying.length === 0 || isOpen) return [];
          for (const policy of applying) involved.add(policy);
        }
        return [...involved];
      };

      for (const [message, direction] of [
        ['notAdmitted', 'Ingress'],
        ['notLetOut', 'Egress'],
      ] as const) {
        const involved = ports.length === 0 ? [] : blockingPolicies(direction);
        const [policy] = involved;
        if (!policy) continue;
        const { name, namespace = '' } = policy.metadata;
        const names = involved.map(({ metadata }) => metadata.name).join(', ');
        const data = { service: formatRef(ref), policies: names, policy: name, namespace };
        const since = latest(involved.flatMap(({ metadata }) => metadata.creationTimestamp ?? []));
        const worksWith = (earlier: NetworkPolicy): boolean =>
          blockingPolicies(direction, found => (found.metadata === earlier.metadata ? earlier : found)).length === 0;
        const repair = (): Repair | undefined =>
          restorePolicy(list(NetworkPolicy, { namespace }), worksWith) ?? allowClient(pod, service, ports, direction);
        report(message, data, { key: formatRef(ref), since, related: [ref, ...involved.map(toRef)], repair });
      }
    }
  },
});
