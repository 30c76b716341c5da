import { Pod, Service } from 'kubefault/resources';
import {
  addressesInEnvironment,
  type Container,
  changePods,
  defineCheck,
  formatRef,
  isDnsService,
  matches,
  type Reader,
  type Repair,
  toRef,
  workloadOf,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Pod that refers to a Service has a dnsPolicy that uses cluster DNS',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service],
  since: { written: 'spec' },
  fields: ['dnsPolicy', 'dnsConfig', 'hostNetwork'],
  messages: {
    asksNode: {
      text: 'container {container} is configured to reach {service}, but uses the nameservers of its Node, which rarely resolve Services',
      confidence: 'suspected',
    },
    asksOthers: {
      text: 'container {container} is configured to reach {service}, but uses {servers} instead of cluster DNS',
      confidence: 'suspected',
    },
  },
  repair: 'Set dnsPolicy of the Pods to {policy}.',

  examine(pod, { cannotTell, derive, get, list, report, settings, skip }) {
    const { containers = [], dnsConfig, dnsPolicy = 'ClusterFirst', hostNetwork, initContainers = [] } = pod.spec ?? {};
    if (pod.metadata.annotations?.['kubernetes.io/config.mirror']) return skip('is a static Pod');
    const asksNode = dnsPolicy === 'Default' || (dnsPolicy === 'ClusterFirst' && hostNetwork === true);
    if (!asksNode && dnsPolicy !== 'None') return skip('uses cluster DNS');
    const servers = dnsConfig?.nameservers ?? [];
    const dns = list(Service).find(service => isDnsService(service, settings, { derive }));
    // A node-local cache of cluster DNS has a link-local IP address.
    const isOfCluster = (server: string): boolean =>
      server.startsWith('169.254.') || dns?.spec?.clusterIPs?.includes(server) || server === dns?.spec?.clusterIP;
    if (servers.length > 0 && (!dns || servers.some(isOfCluster))) return skip('may use cluster DNS');
    if (containers.length === 0) return cannotTell('has no container');
    // Other Pods would have to be deleted, and the finding is only a suspicion.
    const rollsOut = ['Deployment', 'DaemonSet'].includes(workloadOf(pod).kind);
    for (const container of [...initContainers, ...containers])
      for (const service of servicesIn(container, pod, { get })) {
        const [{ name = '' }, ref] = [container, formatRef(toRef(service))];
        const policy = hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst';
        const data = { container: name, service: ref, policy, servers: servers.join(', ') };
        // Nameservers of its own are a choice. The Pod may need names that cluster DNS does not know.
        const repair = (): Repair | undefined =>
          servers.length > 0 || !rollsOut ? undefined : changePods(pod, { dnsPolicy: policy });
        const at = { key: `${name}/${ref}`, related: [toRef(service)], repair };
        report(servers.length > 0 ? 'asksOthers' : 'asksNode', data, at);
      }
  },
});

/** Matches hosts such as `db.shop.svc`, and the host of a URL. */
const host = /(?:^|[^\w.-])([a-z][a-z0-9-]*)\.([a-z0-9-]+)\.svc\b|:\/\/([a-z][a-z0-9-]*)(?:\.([a-z0-9-]+))?(?![\w.-])/g;

/** Matches a short name with a port: `db:5432`, `nc -z db.shop 5432`, `-h db -p 5432`. */
const hostAndPort = /(?<![\w./-])([a-z][a-z0-9-]*)(?:\.([a-z0-9-]+))?(?::| | -p ?| --port[= ])(\d+)(?![\w.])/g;

/** Matches the name in a command that only resolves a name. */
const lookup = /\b(?:nslookup|getent a?hosts) ([a-z][a-z0-9-]*)(?:\.([a-z0-9-]+))?(?![\w.-])/g;

/** Such arguments contain a host that is never resolved. */
const notLookedUp = /issuer|audience/i;

/** The Services that a container is configured to reach. The Services of the Pod itself are left out. */
const servicesIn = (
  container: Container,
  { metadata }: Pod,
  { get }: Pick<Reader<typeof Service>, 'get'>,
): readonly Service[] => {
  const inEnvironment = addressesInEnvironment(container).map(address => `tcp://${address}`);
  const text = [...(container.command ?? []), ...(container.args ?? []), ...inEnvironment]
    .filter(word => !notLookedUp.test(word))
    .join(' ');
  const named = (name = '', namespace = metadata.namespace): readonly Service[] =>
    [get(Service, { namespace, name })].filter(service => service !== undefined);
  const services = new Set([
    ...[...text.matchAll(host)].flatMap(([, fullName, fullNamespace, name, namespace]) =>
      named(name ?? fullName, namespace ?? fullNamespace),
    ),
    ...[...text.matchAll(lookup)].flatMap(([, name, namespace]) => named(name, namespace)),
    // Any word can stand before a number, so the Service must have this port.
    ...[...text.matchAll(hostAndPort)].flatMap(([, name, namespace, number]) =>
      named(name, namespace).filter(({ spec }) => spec?.ports?.some(({ port }) => port === Number(number))),
    ),
  ]);
  return [...services].filter(service => {
    const { selector = {} } = service.spec ?? {};
    const isOwn =
      service.metadata.namespace === metadata.namespace && matches({ matchLabels: selector }, metadata.labels);
    return !isOwn || Object.keys(selector).length === 0;
  });
};
