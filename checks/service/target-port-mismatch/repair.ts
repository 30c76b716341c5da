import type { Pod, Service } from 'kubefault/resources';
import {
  appliedSpecOf,
  type Command,
  command,
  declaredPorts,
  jsonPatch,
  type Labels,
  narrowSelector,
  type Repair,
  setTargetPort,
} from 'kubefault/sdk';

/** Lets the port at this index target the declared port that is most likely meant. */
export function targetDeclaredPort(service: Service, index: number, pods: readonly Pod[]): Repair {
  const ports = service.spec?.ports ?? [];
  const { name, port, targetPort = port, protocol = 'TCP' } = ports[index] ?? {};
  const declared = pods.flatMap(declaredPorts);
  const ofOtherProtocol = declared.find(({ containerPort }) => containerPort === targetPort);
  const isOnlyProtocol = ports.filter(other => other.port === port).length === 1;
  if (ofOtherProtocol && isOnlyProtocol) {
    const value = ofOtherProtocol.protocol ?? 'TCP';
    const fix = jsonPatch(service, { op: 'add', path: ['spec', 'ports', index, 'protocol'], value });
    return { fix, warning: `Run this only if the Pods do not serve ${protocol} on port ${targetPort}.` };
  }
  if (pods.some(pod => isProbedAt(pod, targetPort)))
    return {
      advice: `A probe of the Pods uses port ${targetPort}, so the Service is right. Declare this port in the Pod template.`,
    };

  const untargeted = declared.filter(
    found =>
      (found.protocol ?? 'TCP') === protocol &&
      !ports.some(({ port, targetPort = port }) => targetPort === found.name || targetPort === found.containerPort),
  );
  const applied = appliedSpecOf(service)?.ports?.find(other => other.port === port);
  const earlier = applied?.targetPort ?? applied?.port;
  // The strongest sign comes first.
  const meant = [
    declared.filter(found => earlier !== undefined && [found.name, found.containerPort].includes(earlier)),
    untargeted.filter(found => name !== undefined && found.name === name),
    untargeted.filter(({ containerPort }) => containerPort === port),
    untargeted,
    untargeted.filter(({ containerPort }) => pods.some(pod => isProbedAt(pod, containerPort))),
  ]
    .map(found => [...new Set(found.map(({ containerPort }) => containerPort))])
    .find(numbers => numbers.length === 1)?.[0];
  const warning = `Run this only if the Pods do not listen on port ${targetPort}.`;
  return { fix: setTargetPort(service, index, meant), warning };
}

const isProbedAt = ({ spec }: Pod, number: string | number | undefined): boolean =>
  (spec?.containers ?? []).some(({ livenessProbe, readinessProbe, ports = [] }) =>
    [livenessProbe, readinessProbe].some(probe => {
      const port = (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port;
      return port !== undefined && (ports.find(({ name }) => name === port)?.containerPort ?? port) === number;
    }),
  );

export function withoutPods(service: Service, all: readonly Pod[], unwanted: readonly Pod[]): Repair | undefined {
  const labelsOf = ({ metadata }: Pod): Labels => metadata.labels ?? {};
  const servers = all.filter(pod => declaredPorts(pod).length > 0);
  return narrowSelector(service, servers.map(labelsOf), unwanted.map(labelsOf));
}

export const showSlices = ({ metadata: { name, namespace = '' } }: Service): Command =>
  command`kubectl describe endpointslices -n ${namespace} -l kubernetes.io/service-name=${name}`;
