import { EndpointSlice, Pod, Service } from 'kubefault/resources';
import {
  declaredPorts,
  defineCheck,
  deploymentAbove,
  isLive,
  isReady,
  ownerOf,
  plural,
  readyEndpoints,
  selectedPods,
  servesPort,
  slicesOf,
  toRef,
  workloadsOf,
} from 'kubefault/sdk';
import { showSlices, targetDeclaredPort, withoutPods } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every targetPort of a Service matches a port of its ready endpoints',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, Pod],
  messages: {
    unresolved: {
      text: 'port {port} targets {target}, but the EndpointSlices with ready endpoints serve {served}',
      repair:
        'Correct targetPort. If the Service has no selector, give port {port} the name of the port in its EndpointSlices.',
    },
    undeclared: {
      text: 'port {port} targets {target}, which is not among the declared ports of {pods}: {declared}',
      severity: 'medium',
      confidence: 'suspected',
      repair:
        'Set targetPort of port {port} to the port on which the Pods listen. If the Pods listen on {target}, declare this port.',
    },
    otherProgram: {
      text: 'port {port} targets {target} of {workload}, but also routes to {pods} of {other}, which {others} no port',
      severity: 'medium',
      confidence: 'suspected',
      repair: 'Add a label to the selector that the Pods of {other} do not have, or give these Pods other labels.',
    },
  },
  fields: ['spec.ports', 'container.ports'],
  causedBy: { 'service/named-target-port-unresolved': 'same-object', 'dns/service-misdefined': 'same-object' },

  examine(service, { list, report, skip }) {
    const { type, ports = [] } = service.spec ?? {};
    if (type === 'ExternalName') return skip('is an ExternalName');
    if (ports.length === 0) return skip('has no ports');
    const slices = slicesOf(service, { list }).filter(slice => readyEndpoints(slice).length > 0);
    if (slices.length === 0) return skip('has no ready endpoint');
    for (const [i, port] of ports.entries()) {
      const { port: number, protocol, targetPort = number } = port;
      // A string is the name of a port, even "9376".
      const target = typeof targetPort === 'string' ? `a port named ${targetPort}` : format(targetPort, protocol);
      const data = { port: format(number, protocol), target };
      const at = { key: data.port, path: ['spec', 'ports', i, 'targetPort'] };
      if (!slices.some(slice => servesPort(slice, port))) {
        const served = slices.flatMap(slice => slice.ports ?? []).map(found => format(found.port, found.protocol));
        report(
          'unresolved',
          { ...data, served: served.join(', ') || '(none)' },
          { ...at, repair: () => ({ look: showSlices(service) }) },
        );
      } else if (typeof targetPort !== 'string') {
        const live = selectedPods(service, { list }).filter(isLive);
        const isTarget = (found: Port): boolean => format(found.containerPort, found.protocol) === target;
        const first = live.find(pod => declaredPorts(pod).some(isTarget));
        if (first) {
          const workload = nameOfWorkload(first);
          const others = workload === undefined ? [] : live.filter(pod => isOtherProgram(pod, workload));
          const other = others[0] && nameOfWorkload(others[0]);
          if (workload === undefined || other === undefined) continue;
          const words = { pods: plural(others.length, 'Pod'), others: others.length === 1 ? 'declares' : 'declare' };
          report(
            'otherProgram',
            { ...data, workload, other, ...words },
            {
              ...at,
              related: [...others.map(toRef), ...workloadsOf(others)],
              fields: [
                'spec.selector',
                ...Object.keys(service.spec?.selector ?? {}).map(key => `metadata.labels.${key}`),
              ],
              repair: () => withoutPods(service, live, others),
            },
          );
          continue;
        }
        // Pods can listen on ports that they do not declare. So Pods without declared ports prove nothing.
        const ofPods = live.map(declaredPorts);
        const all = new Set(ofPods.flat().map(found => format(found.containerPort, found.protocol)));
        if (all.size === 0) continue;
        const pods = plural(ofPods.filter(declared => declared.length > 0).length, 'Pod');

        report(
          'undeclared',
          { ...data, pods, declared: [...all].join(', ') },
          { ...at, related: workloadsOf(live), repair: () => targetDeclaredPort(service, i, live) },
        );
      }
    }
  },
});

/** Does a Ready Pod of another workload declare no port? It probably serves nothing, but gets some traffic. */
const isOtherProgram = (pod: Pod, workload: string): boolean =>
  declaredPorts(pod).length === 0 &&
  isReady(pod) &&
  nameOfWorkload(pod) !== undefined &&
  nameOfWorkload(pod) !== workload;

/** `Deployment cart` for all Pods of a Deployment, of whichever revision. Undefined: the Pod has no controller. */
function nameOfWorkload(pod: Pod): string | undefined {
  const owner = ownerOf(pod);
  const workload = owner && (deploymentAbove(owner, pod) ?? owner);
  return workload && `${workload.kind} ${workload.name}`;
}

type Port = ReturnType<typeof declaredPorts>[number];

const format = (number: number | undefined, protocol = 'TCP'): string => `${number}/${protocol}`;
