import { Pod, Service } from 'kubefault/resources';
import { configuredAddresses, defineCheck, formatRef, servicesIn } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every port that a Pod is told to reach is a port of its Service',
  severity: 'medium',
  profile: 'workloads',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-service-defined-correctly',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service],
  messages: {
    // The program may never use the address.
    unserved: {
      text: 'container {container} is told to reach {address}, and {service} has no port {port}; it has {ports}',
      confidence: 'suspected',
    },
  },
  repair: 'Correct the port in the settings of container {container}, or add port {port} to {service}.',

  examine(pod, { cannotTell, get, report }) {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    if (containers.length === 0) return cannotTell('names no container');
    for (const { name: container = '', ...settings } of [...initContainers, ...containers])
      for (const address of configuredAddresses(settings)) {
        const port = /:(\d+)$/.exec(address)?.[1];
        if (port === undefined) continue;
        const [ref] = servicesIn([address], pod, { get });
        const { clusterIP, ports = [] } = (ref && get(Service, ref)?.spec) ?? {};
        // The address of a headless Service leads to its Pods, and to any port of theirs.
        if (!ref || clusterIP === 'None' || ports.length === 0 || ports.some(({ port: own }) => String(own) === port))
          continue;
        const data = {
          container,
          address,
          service: formatRef(ref),
          port,
          ports: ports.map(own => own.port).join(', '),
        };
        report('unserved', data, { key: `${container}/${address}`, related: [ref] });
      }
  },
});
