import { Ingress, type NetworkPolicy, type Pod, type Service } from 'kubefault/resources';
import {
  type AllowRule,
  allowRules,
  allowsPort,
  createPolicy,
  declaredPorts,
  isUnderPolicy,
  jsonPatch,
  type portsOfPods,
  type Reader,
  type Repair,
  restorePolicy,
  servicesNamedBy,
} from 'kubefault/sdk';

interface Isolation {
  readonly pods: readonly Pod[];
  readonly ports: ReturnType<typeof portsOfPods>;
  /** The policies of the namespace that are about ingress. */
  readonly policies: readonly NetworkPolicy[];
}

/** Undoes the change of a policy, corrects the port of a rule, or creates a policy for the Service. */
export function repairOf(service: Service, isolation: Isolation, reader: Pick<Reader<typeof Ingress>, 'list'>): Repair {
  const { pods, ports, policies } = isolation;
  const worksWith = (earlier: NetworkPolicy): boolean =>
    pods.some(pod => {
      const all = policies.map(policy => (policy.metadata === earlier.metadata ? earlier : policy));
      const applying = all.filter(policy => allowRules(policy, 'Ingress') && isUnderPolicy(pod, policy));
      const rules = applying.flatMap(policy => allowRules(policy, 'Ingress') ?? []);
      return applying.length === 0 || rules.some(rule => ports.some(port => allowsPort(rule, port, pod)));
    });
  return restorePolicy(policies, worksWith) ?? addPorts(service, isolation) ?? allowService(service, ports, reader);
}

/** A rule for no port that the Pods declare is meant for the Service. It often has `port` in place of `targetPort`. */
function addPorts({ spec }: Service, { pods, ports, policies }: Isolation): Repair | undefined {
  // If a Pod declares no port, a rule for another port may be meant for its metrics.
  const isMistaken = (rule: AllowRule, pod: Pod): boolean =>
    declaredPorts(pod).length === 0
      ? (spec?.ports ?? []).some(({ port = 0, protocol = 'TCP' }) => allowsPort(rule, { port, protocol }, pod))
      : declaredPorts(pod).every(
          ({ containerPort: port = 0, protocol = 'TCP' }) => !allowsPort(rule, { port, protocol }, pod),
        );
  for (const policy of policies.filter(found => pods.every(pod => isUnderPolicy(pod, found)))) {
    const index = (allowRules(policy, 'Ingress') ?? []).findIndex(rule => pods.every(pod => isMistaken(rule, pod)));
    const operations = ports.map(
      value => ({ op: 'add', path: ['spec', 'ingress', index, 'ports', '-'], value }) as const,
    );
    if (index >= 0)
      return {
        fix: jsonPatch(policy, ...operations),
        warning: 'Opens the ports of the Service for the clients of the rule.',
      };
  }
  return undefined;
}

/** A Service that is published needs clients from everywhere. Another Service gets the clients of its namespace. */
function allowService(
  service: Service,
  ports: Isolation['ports'],
  { list }: Pick<Reader<typeof Ingress>, 'list'>,
): Repair {
  const { name, namespace = '' } = service.metadata;
  const { type = 'ClusterIP', selector } = service.spec ?? {};
  const isPublished =
    type !== 'ClusterIP' ||
    list(Ingress, { namespace })
      .flatMap(servicesNamedBy)
      .some(backend => backend.name === name);
  const ingress = [{ from: isPublished ? undefined : [{ podSelector: {} }], ports }];
  const clients = isPublished ? 'every client' : `all Pods of namespace ${namespace}`;
  return {
    fix: createPolicy(namespace, `allow-${name}`, {
      podSelector: { matchLabels: selector },
      policyTypes: ['Ingress'],
      ingress,
    }),
    warning: `Opens the ports of the Service for ${clients}. Run this only if the isolation is not intended.`,
  };
}
