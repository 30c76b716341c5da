import type { Service } from 'kubefault/resources';
import { type declaredPorts, input, jsonPatch, type Repair } from 'kubefault/sdk';

type Port = ReturnType<typeof declaredPorts>[number];

/** Lets port 53 of one protocol lead to the port of DNS that the Pods declare. */
export function repairPort(service: Service, protocol: 'UDP' | 'TCP', declared: readonly Port[]): Repair {
  const ofDns = declared.find(({ name = '', containerPort }) => containerPort === 53 || /^dns|-53$/.test(name));
  const targetPort = ofDns?.containerPort ?? input('PORT', 'number');
  const { ports = [] } = service.spec ?? {};
  const name = protocol === 'UDP' ? 'dns' : 'dns-tcp';
  const routed = ports.findIndex(port => port.port === 53 && (port.protocol ?? 'TCP') === protocol);
  if (routed >= 0)
    return { fix: jsonPatch(service, { op: 'add', path: ['spec', 'ports', routed, 'targetPort'], value: targetPort }) };
  const named = ports.findIndex(port => port.name === name);
  const value = { name, port: 53, protocol, targetPort };
  if (named >= 0) return { fix: jsonPatch(service, { op: 'replace', path: ['spec', 'ports', named], value }) };
  // If a Service has several ports, each port needs a name.
  const naming =
    ports.length === 1 && !ports[0]?.name
      ? [{ op: 'add', path: ['spec', 'ports', 0, 'name'], value: 'first' } as const]
      : [];
  return { fix: jsonPatch(service, ...naming, { op: 'add', path: ['spec', 'ports', '-'], value }) };
}
