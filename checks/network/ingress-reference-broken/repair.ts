import { type Ingress, Service } from 'kubefault/resources';
import {
  appliedSpecOf,
  type Command,
  command,
  input,
  jsonPatch,
  misspelt,
  type PatchOperation,
  type Reader,
  type Repair,
  type ServicePort,
} from 'kubefault/sdk';

export type Path = PatchOperation['path'];

const setInAll = (ingress: Ingress, paths: readonly Path[], field: string, value: unknown): Command =>
  jsonPatch(ingress, ...paths.map(path => ({ op: 'replace', path: [...path, field], value }) as const));

const hasPort = (ports: readonly ServicePort[] | undefined, wanted: string): boolean =>
  (ports ?? []).some(({ name, port }) => name === wanted || String(port) === wanted);

/** Lets the backends name the Service with a similar name, or with the same name apart from a suffix such as `-svc`. */
export function correctService(
  ingress: Ingress,
  paths: readonly Path[],
  wrong: { readonly name: string; readonly port: string },
  { list }: Pick<Reader<typeof Service>, 'list'>,
): Repair {
  const { namespace = '' } = ingress.metadata;
  const names = list(Service, { namespace })
    .filter(({ spec }) => hasPort(spec?.ports, wrong.port))
    .map(({ metadata }) => metadata.name);
  const plain = (name: string): string => name.replace(/-(?:svc|service)$/, '');
  const name = misspelt(wrong.name, names) ?? names.find(other => plain(other) === plain(wrong.name));
  const look = name === undefined ? command`kubectl get services -n ${namespace}` : undefined;
  return { fix: setInAll(ingress, paths, 'name', name ?? input('SERVICE')), look };
}

/** Lets the backends use the port of the Service that is most likely meant. */
export function correctPort(
  ingress: Ingress,
  paths: readonly Path[],
  wrong: string,
  service: Service | undefined,
): Repair {
  const ports = service?.spec?.ports ?? [];
  const similar = misspelt(
    wrong,
    ports.flatMap(({ name }) => name ?? []),
  );
  const meant =
    ports.find(({ name, targetPort }) => String(targetPort) === wrong || (similar !== undefined && name === similar)) ??
    (ports.length === 1 ? ports[0] : undefined);
  // If the Service has lost the port, its other clients need the port too. The report then offers to write it back.
  const wasChanged = service !== undefined && hasPort(appliedSpecOf(service)?.ports, wrong);
  const number = (wasChanged ? undefined : meant?.port) ?? input('PORT', 'number');
  return { fix: setInAll(ingress, paths, 'port', { number }) };
}
