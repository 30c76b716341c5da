import type { Pod, Service } from 'kubefault/resources';
import {
  createPolicy,
  formatRef,
  lastingLabels,
  type portsOfPods,
  type Repair,
  toRef,
  workloadOf,
} from 'kubefault/sdk';

/**
 * Creates a policy that allows only this client, this Service and these ports. A rule in a present policy would open all
 * Pods of that policy. Undefined: no label tells the client from other Pods.
 */
export function allowClient(
  pod: Pod,
  service: Service,
  ports: ReturnType<typeof portsOfPods>,
  direction: 'Egress' | 'Ingress',
): Repair | undefined {
  const workload = workloadOf(pod);
  const client = { namespace: workload.namespace ?? '', matchLabels: lastingLabels(pod.metadata.labels) };
  const server = { namespace: service.metadata.namespace ?? '', matchLabels: service.spec?.selector ?? {} };
  if (Object.keys(client.matchLabels).length === 0) return undefined;
  const [own, other] = direction === 'Egress' ? [client, server] : [server, client];
  const namespaceSelector =
    own.namespace === other.namespace ? undefined : { matchLabels: { 'kubernetes.io/metadata.name': other.namespace } };
  const peers = [{ namespaceSelector, podSelector: { matchLabels: other.matchLabels } }];
  const [name, rules] =
    direction === 'Egress'
      ? [`${workload.name}-to-${service.metadata.name}`, { egress: [{ to: peers, ports }] }]
      : [`${service.metadata.name}-from-${workload.name}`, { ingress: [{ from: peers, ports }] }];
  return {
    fix: createPolicy(own.namespace, name, {
      podSelector: { matchLabels: own.matchLabels },
      policyTypes: [direction],
      ...rules,
    }),
    warning: `Allows traffic that the policies deny now: from ${formatRef(workload)} to ${formatRef(toRef(service))}.`,
  };
}
