import { PodLog, PodLogSample } from 'kubefault/documents';
import { CronJob, Job, Namespace, Node, Pod, Service } from 'kubefault/resources';
import {
  configuredAddresses,
  containersWithoutState,
  defineCheck,
  excerpt,
  fieldsOfSettings,
  livePodsOf,
  podSpecOf,
  type Reader,
  type Repair,
  searchedLogs,
  wantsPods,
  workloads,
} from 'kubefault/sdk';
import { isExternal, missingService, unresolvedIn, usesClusterDns } from './facts.ts';
import { repairOf } from './repair.ts';

const named =
  'container {container} is configured to reach {host}, but there is no Service {service}{elsewhere}' as const;
const external = 'container {container} cannot resolve {host}: {line}' as const;
const repairOfExternal =
  'Correct {host} in the configuration of container {container}, or repair the nameserver for this name.';

/** If a name refers to a Service that does not exist, cluster DNS works as it should. */
const causesOfExternal = {
  'dns/service-no-endpoints': 'cluster-wide',
  'dns/service-misdefined': 'cluster-wide',
  'dns/corefile-invalid': 'cluster-wide',
  'dns/external-lookup-fails': 'cluster-wide',
  'network/network-policy-blocks-dns': 'selector',
} as const;

export default defineCheck({
  version: 2,
  title: 'Every hostname in the configuration or the log of a Pod resolves',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#does-the-service-work-by-dns-name',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  reads: [Service, Namespace, Node],
  documents: [PodLog, PodLogSample],
  messages: {
    unresolved: 'container {container} cannot resolve {host}, and there is no Service {service}{elsewhere}: {line}',
    named,
    // The name may resolve through the search domains of the Node.
    namedUnharmed: { text: named, severity: 'medium', confidence: 'suspected' },
    external: { text: external, repair: repairOfExternal },
    // Many programs check the internet for updates, and run well without them.
    externalUnharmed: { text: external, severity: 'medium', repair: repairOfExternal },
  },
  repair: 'Configure container {container} with an existing Service (NAME.NAMESPACE), or create Service {service}.',
  fields: [...fieldsOfSettings, 'dnsConfig', 'dnsPolicy', 'hostAliases'],
  causedBy: { ...causesOfExternal, 'service/governing-service-missing': 'owner' },

  examine(object, { cannotTell, derive, get, list, older, read, report, settings, skip }) {
    const { name, namespace = '', creationTimestamp: since } = object.metadata;
    const isPod = object.kind === 'Pod';
    if (!isPod && !wantsPods(object)) return skip('has no desired Pods');
    if (!isPod && livePodsOf(object, { list }).length > 0) return skip('its Pods are examined');
    const spec = podSpecOf(object);
    if (!spec?.containers?.length) return cannotTell('names no container');
    if (!usesClusterDns(spec)) return skip('does not use cluster DNS');
    const logs = isPod ? searchedLogs(object, { derive, older, read }) : [];
    const isTroubled = logs.some(log => log.isTroubled);
    const resolver = { name, namespace, spec, clusterDomain: settings.clusterDomain };
    const known = new Set<string>();
    const inspect = (container: string, host: string, line?: string): void => {
      const key = `${container}/${host}`;
      if (known.has(key)) return;
      const missing = missingService(host, resolver, { get, list });
      if (missing) {
        const { service, elsewhere } = missing;
        const data = { container, host, service: `${service.namespace}/${service.name}`, elsewhere };
        const repair = (reader: Pick<Reader<typeof Service>, 'list'>): Repair =>
          repairOf(object, container, host, service, reader);
        const at = { key, since, related: [service], notCausedBy: Object.keys(causesOfExternal), repair };
        if (line !== undefined) report('unresolved', { ...data, line: excerpt(line) }, at);
        else report(isTroubled ? 'named' : 'namedUnharmed', data, at);
      } else if (line !== undefined && isExternal(host, resolver, { get }))
        report(isTroubled ? 'external' : 'externalUnharmed', { container, host, line: excerpt(line) }, { key, since });
      else return;
      known.add(key);
    };
    for (const container of [...(spec.initContainers ?? []), ...spec.containers])
      for (const address of configuredAddresses(container)) inspect(container.name ?? '', address.replace(/:\d+$/, ''));
    if (isPod && containersWithoutState(object).length > 0) cannotTell('the state of a container is not reported');
    for (const log of logs) for (const { host, line } of unresolvedIn(log, older)) inspect(log.container, host, line);
  },

  evidence: ({ metadata: { namespace = '' } }, { list }) => {
    const names = list(Service, { namespace }).map(({ metadata }) => metadata.name);
    return [`namespace ${namespace} has Services ${names.join(', ') || '(none)'}`];
  },
});
