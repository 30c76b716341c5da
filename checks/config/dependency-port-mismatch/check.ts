import { Pod, Service } from 'kubefault/resources';
import {
  configuredAddresses,
  correctAddress,
  defineCheck,
  fieldsOfSettings,
  formatRef,
  type Repair,
  servicesIn,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every port that a Pod is configured to reach exists on the target Service',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-service-defined-correctly',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service],
  messages: {
    // The program may never use the address.
    unserved: {
      text: 'container {container} is configured to reach {address}, but {service} has no port {port}, only {ports}',
      confidence: 'suspected',
    },
  },
  repair: 'Correct the port in the configuration of container {container}, or add port {port} to {service}.',

  fields: fieldsOfSettings,

  examine(pod, { cannotTell, get, report }) {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    if (containers.length === 0) return cannotTell('names no container');
    for (const { name: container = '', ...settings } of [...initContainers, ...containers])
      for (const address of configuredAddresses(settings)) {
        const port = /:(\d+)$/.exec(address)?.[1];
        if (port === undefined) continue;
        const [ref] = servicesIn([address], pod, { get });
        const { clusterIP, ports = [], type } = (ref && get(Service, ref)?.spec) ?? {};
        // A headless Service resolves to its Pods, and an ExternalName to another host. So any port can work.
        const isOnlyName = clusterIP === 'None' || type === 'ExternalName';
        if (!ref || isOnlyName || ports.length === 0 || ports.some(({ port: own }) => String(own) === port)) continue;
        const data = {
          container,
          address,
          service: formatRef(ref),
          port,
          ports: ports.map(own => own.port).join(', '),
        };
        // People often take the targetPort for the port.
        const meant =
          ports.find(({ targetPort }) => String(targetPort) === port) ?? (ports.length === 1 ? ports[0] : undefined);
        const repair = (): Repair | undefined =>
          meant && correctAddress(pod, container, address, address.replace(/\d+$/, String(meant.port)));
        report('unserved', data, { key: `${container}/${address}`, related: [ref], repair });
      }
  },
});
