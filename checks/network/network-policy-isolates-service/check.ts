import { EndpointSlice, Ingress, NetworkPolicy, Pod, Service } from 'kubefault/resources';
import {
  allowRules,
  allowsPort,
  defineCheck,
  isLive,
  isUnderPolicy,
  latest,
  portsOfPods,
  selectedPods,
  toRef,
} from 'kubefault/sdk';
import { repairOf } from './repair.ts';

/** A policy of another kind, such as CiliumNetworkPolicy, may allow the traffic. */
const confidence = 'suspected';

const repair = 'Allow ingress on the targetPort in NetworkPolicy {policy}: {ports}.' as const;

export default defineCheck({
  version: 1,
  title: 'No Service is unreachable because of the NetworkPolicies of its Pods',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/network-policies/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, NetworkPolicy, Pod],
  enriches: [Ingress],
  // Often a policy that denies everything is created moments before the policies that allow something.
  grace: '1m',
  messages: {
    nobody: {
      text: 'is unreachable, because the NetworkPolicies of its Pods deny all ingress: {policies}',
      confidence,
      repair,
    },
    otherPorts: {
      text: 'is unreachable, because the NetworkPolicies of its Pods allow no ingress on {ports}: {policies}',
      confidence,
      repair,
    },
  },
  fields: ['spec.ingress', 'spec.podSelector', 'policyTypes', 'targetPort'],

  examine(service, { list, report, skip }) {
    const { namespace = '' } = service.metadata;
    if (Object.keys(service.spec?.selector ?? {}).length === 0) return skip('has no selector');
    const pods = selectedPods(service, { list }).filter(isLive);
    if (pods.length === 0) return skip('has no Pod');
    const policies = list(NetworkPolicy, { namespace }).filter(policy => allowRules(policy, 'Ingress'));
    const isolated = pods.map(pod => ({ pod, by: policies.filter(policy => isUnderPolicy(pod, policy)) }));
    if (isolated.some(({ by }) => by.length === 0)) return skip('has a Pod without a NetworkPolicy for ingress');
    const ports = portsOfPods(service, { list });
    if (ports.length === 0) return skip('has no endpoint with a port');

    const rulesFor = isolated.map(({ pod, by }) => ({
      pod,
      rules: by.flatMap(policy => allowRules(policy, 'Ingress') ?? []),
    }));
    if (rulesFor.some(({ pod, rules }) => rules.some(rule => ports.some(port => allowsPort(rule, port, pod))))) return;
    const involved = [...new Set(isolated.flatMap(({ by }) => by))];
    const data = {
      policies: involved.map(({ metadata }) => metadata.name).join(', '),
      policy: involved[0]?.metadata.name ?? '',
      ports: [...new Set(ports.map(({ port, protocol }) => `${port}/${protocol}`))].join(', '),
    };
    const since = latest(involved.flatMap(({ metadata }) => metadata.creationTimestamp ?? []));
    const at = { since, related: [...involved, ...pods.slice(0, 5)].map(toRef) };
    report(rulesFor.every(({ rules }) => rules.length === 0) ? 'nobody' : 'otherPorts', data, {
      ...at,
      repair: reader => repairOf(service, { pods, ports, policies }, reader),
    });
  },
});
