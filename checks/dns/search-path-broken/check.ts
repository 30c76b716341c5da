import { Pod, Service } from 'kubefault/resources';
import {
  changePods,
  configuredAddresses,
  defineCheck,
  formatRef,
  type Repair,
  servicesIn,
  workloadOf,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Pod with dnsPolicy None can resolve the short names that it uses',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-dns-config',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service],
  since: { written: 'spec' },
  fields: ['dnsPolicy', 'dnsConfig'],
  messages: {
    notSearched: {
      text: 'container {container} is configured to reach {host}, but no search domain of the Pod expands this name to {name}',
      confidence: 'suspected',
    },
  },
  repair: 'Add {domain} to dnsConfig.searches, or use the name {name}.',

  examine(pod, { cannotTell, get, report, settings, skip }) {
    const { containers = [], dnsConfig = {}, dnsPolicy, hostAliases = [], initContainers = [] } = pod.spec ?? {};
    if (dnsPolicy !== 'None') return skip('has the search domains of the cluster');
    if (containers.length === 0) return cannotTell('has no container');
    const searches = (dnsConfig.searches ?? []).map(domain => domain.replace(/\.$/, ''));
    // Other Pods would have to be deleted, and the finding is only a suspicion.
    const rollsOut = ['Deployment', 'DaemonSet'].includes(workloadOf(pod).kind);
    for (const container of [...initContainers, ...containers])
      for (const address of configuredAddresses(container)) {
        const host = address.replace(/:\d+$/, '').replace(/\.$/, '');
        const [service] = servicesIn([address], pod, { get });
        if (!service || hostAliases.some(({ hostnames }) => hostnames?.includes(host))) continue;
        const name = `${service.name}.${service.namespace}.svc.${settings.clusterDomain}`;
        const isFound = host === name || searches.some(domain => `${host}.${domain}` === name);
        const data = { container: container.name ?? '', host, name, domain: name.slice(host.length + 1) };
        const repair = (): Repair | undefined =>
          rollsOut
            ? changePods(pod, { dnsConfig: { searches: [...(dnsConfig.searches ?? []), data.domain] } })
            : undefined;
        if (!isFound)
          report('notSearched', data, { key: `${data.container}/${formatRef(service)}`, related: [service], repair });
      }
  },
});
