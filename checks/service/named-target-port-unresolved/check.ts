import { Cluster, Pod, Service } from 'kubefault/resources';
import {
  declaredPorts,
  defineCheck,
  formatRef,
  isLive,
  minorVersion,
  plural,
  selectedPods,
  toRef,
  workloadsOf,
} from 'kubefault/sdk';
import { repairOf } from './repair.ts';

/** The evidence lists at most this many Pods. */
const maxPods = 5;

/**
 * The first minor version of Kubernetes that finds a port of a sidecar by its name.
 * https://github.com/kubernetes/kubernetes/pull/128850
 */
const firstWithSidecars = 33;

export default defineCheck({
  version: 2,
  title: 'Every named targetPort of a Service is declared by all its Pods',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/service/#field-spec-ports',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [Pod, Cluster],
  messages: {
    unresolved:
      'port {port} has targetPort {name}, but none of its Pods declares a {protocol} port with this name; they declare {declared}',
    partly: {
      text: 'port {port} has targetPort {name}, but a {protocol} port with this name is missing in {lacking} of its {pods}; the affected Pods declare {declared}',
      severity: 'medium',
    },
    onlySidecar:
      'port {port} has targetPort {name}, a {protocol} port of a sidecar, but Kubernetes {version} does not resolve named ports of sidecars',
  },

  repair: 'Declare a port named {name} in the Pods, or set targetPort to the port on which all Pods listen.',
  fields: ['spec.ports', 'container.ports'],

  examine(service, { cannotTell, get, list, report, skip }) {
    const { type, ports = [], selector = {} } = service.spec ?? {};
    if (type === 'ExternalName') return skip('is an ExternalName');
    if (Object.keys(selector).length === 0) return skip('has no selector');
    if (!ports.some(({ targetPort }) => typeof targetPort === 'string')) return skip('has no named targetPort');
    const pods = selectedPods(service, { list }).filter(isLive);
    if (pods.length === 0) return skip('selects no live Pod');
    for (const [i, { port: number, protocol = 'TCP', targetPort: name }] of ports.entries()) {
      if (typeof name !== 'string') continue;

      const lacking = pods.filter(pod => !declares(declaredPorts(pod), name, protocol));
      const at = {
        key: `${number}/${protocol}`,
        path: ['spec', 'ports', i, 'targetPort'],
        related: workloadsOf(lacking),
        repair: () => repairOf(service, i, pods),
      };
      const inSidecar = pods.some(pod => !declares(portsOfContainers(pod), name, protocol));
      if (lacking.length === 0 && inSidecar) {
        const version = get(Cluster, { name: 'cluster' })?.version ?? '';
        const minor = minorVersion(version);
        if (minor === undefined) cannotTell('a sidecar declares the port, and the version of the cluster is not known');
        else if (minor < firstWithSidecars) {
          const data = { port: at.key, protocol, name, version };
          report('onlySidecar', data, at);
        }
      }
      if (lacking.length === 0) continue;
      const offered = lacking
        .flatMap(declaredPorts)
        .map(({ name = '(unnamed)', containerPort, protocol = 'TCP' }) => `${name} ${containerPort}/${protocol}`);
      const declared = [...new Set(offered)].toSorted().join(', ') || 'no port';

      const data = { port: at.key, protocol, name, declared };
      if (lacking.length === pods.length) report('unresolved', data, at);
      else report('partly', { ...data, lacking: lacking.length, pods: plural(pods.length, 'Pod') }, at);
    }
  },

  evidence(service, { list }) {
    const named = (service.spec?.ports ?? []).filter(({ targetPort }) => typeof targetPort === 'string');
    const lacking = selectedPods(service, { list }).filter(
      pod => isLive(pod) && named.some(port => !declares(declaredPorts(pod), port.targetPort, port.protocol)),
    );
    return lacking.slice(0, maxPods).map(pod => `${formatRef(toRef(pod))} lacks the named port`);
  },
});

const declares = (ports: ReturnType<typeof declaredPorts>, wanted: unknown, protocol = 'TCP'): boolean =>
  ports.some(({ name, protocol: own = 'TCP' }) => name === wanted && own === protocol);

/** The ports that the containers of a Pod declare. Ports of sidecars are left out. */
const portsOfContainers = ({ spec }: Pod): ReturnType<typeof declaredPorts> =>
  (spec?.containers ?? []).flatMap(({ ports }) => ports ?? []);
