import type { Pod, Service } from 'kubefault/resources';
import { appliedSpecOf, declaredPorts, misspelt, type Repair, setTargetPort } from 'kubefault/sdk';

/** Lets the port at this index target a port that all Pods declare. Other Pods may not listen on that port. */
export function repairOf(service: Service, index: number, pods: readonly Pod[]): Repair {
  const ports = service.spec?.ports ?? [];
  const { targetPort, protocol = 'TCP' } = ports[index] ?? {};
  const ofPods = pods.map(pod => declaredPorts(pod).filter(port => (port.protocol ?? 'TCP') === protocol));
  const isInAllPods = (target: string | number | undefined): boolean =>
    target !== undefined &&
    ofPods.every(declared => declared.some(({ name, containerPort }) => name === target || containerPort === target));
  const declared = ofPods.flat();
  const similar = misspelt(
    String(targetPort),
    declared.flatMap(({ name }) => name ?? []),
  );
  const named = declared.filter(({ name }) => name === targetPort);
  const untargeted = declared.filter(
    ({ name, containerPort }) =>
      !ports.some(({ port, targetPort = port }) => targetPort === name || targetPort === containerPort),
  );
  const [number, another] = new Set((named.length > 0 ? named : untargeted).map(({ containerPort }) => containerPort));
  const applied = appliedSpecOf(service)?.ports?.find(({ port }) => port === ports[index]?.port)?.targetPort;
  const targets = [applied, similar, another === undefined ? number : undefined];
  return {
    fix: setTargetPort(
      service,
      index,
      targets.find(target => target !== targetPort && isInAllPods(target)),
    ),
  };
}
