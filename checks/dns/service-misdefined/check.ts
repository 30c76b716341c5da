import { EndpointSlice, Pod, Service } from 'kubefault/resources';
import {
  command,
  declaredPorts,
  defineCheck,
  excerpt,
  findClusterDns,
  formatLabels,
  isDnsService,
  matches,
  readyEndpoints,
  slicesOf,
} from 'kubefault/sdk';
import { repairPort } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every cluster DNS Service routes port 53 to the DNS Pods',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#is-dns-service-up',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [Pod, EndpointSlice],
  messages: {
    otherPods: {
      text: 'selector {selector} matches none of the DNS Pods, which have {labels}',
      repair: 'Let the Service select the DNS Pods.',
    },
    headless: {
      text: 'is headless (clusterIP: None), so it has no ClusterIP',
      repair: 'Delete the Service, and create it with clusterIP set to the clusterDNS of the kubelets.',
    },
    udp: 'does not route UDP port 53 to the DNS Pods: {problem}',
    tcp: { text: 'does not route TCP port 53 to the DNS Pods: {problem}', severity: 'high' },
  },
  repair: 'Give the Service the ports 53/UDP and 53/TCP, each with the targetPort on which the DNS Pods listen.',

  examine(service, { derive, list, report, settings, skip }) {
    if (!isDnsService(service, settings, { derive })) return skip('is not the cluster DNS Service');
    const { clusterIP, ports = [], selector = {} } = service.spec ?? {};
    if (clusterIP === 'None') report('headless', {});

    // A Service without a selector has endpoints that point to a nameserver outside of the cluster.
    const isManual = Object.keys(selector).length === 0;
    if (isManual && slicesOf(service, { list }).some(slice => readyEndpoints(slice).length > 0)) return;
    const pods = findClusterDns(settings, { derive, list }).live();
    const selected = pods.filter(pod => !isManual && matches({ matchLabels: selector }, pod.metadata.labels));
    if (pods.length > 0 && selected.length === 0) {
      const labels = formatLabels(settings.dns.labels);
      return report(
        'otherPods',
        { selector: isManual ? '(none)' : formatLabels(selector), labels },
        { fields: ['selector'], repair: () => ({ fix: command`kubectl set selector ${service} ${labels}` }) },
      );
    }

    for (const [message, protocol] of [
      ['udp', 'UDP'],
      ['tcp', 'TCP'],
    ] as const) {
      const port = ports.find(port => port.port === 53 && (port.protocol ?? 'TCP') === protocol);
      const declared = selected.flatMap(declaredPorts).filter(port => (port.protocol ?? 'TCP') === protocol);
      const at = { fields: ['ports'], repair: () => repairPort(service, protocol, declared) };
      if (!port) {
        report(message, { problem: 'the Service has no such port' }, at);
        continue;
      }
      const target = port.targetPort ?? port.port;
      const isDeclared = declared.some(({ name, containerPort }) => target === name || target === containerPort);
      // Pods can listen on ports that they do not declare.
      if (isDeclared || declared.length === 0) continue;
      const found = [...new Set(declared.map(({ containerPort }) => containerPort))].join(', ');
      report(message, { problem: excerpt(`targetPort is ${target}, but the Pods declare ${found}`) }, at);
    }
  },
});
