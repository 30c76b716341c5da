import { command, jsonPatch, misspelt, type Reader, type Ref, type Repair } from 'kubefault/sdk';
import { Gateway, type GRPCRoute, type HTTPRoute } from './facts.ts';

/** Lets the parentRef at this index name the Gateway with a similar name, or the only Gateway of its name. */
export function correctParent(
  route: HTTPRoute | GRPCRoute,
  index: number,
  { namespace, name }: Ref,
  { list }: Pick<Reader<typeof Gateway>, 'list'>,
): Repair {
  const set = (field: string, value: string | undefined): Repair => ({
    fix: jsonPatch(route, { op: 'add', path: ['spec', 'parentRefs', index, field], value }),
  });
  const similar = misspelt(
    name,
    list(Gateway, { namespace }).map(({ metadata }) => metadata.name),
  );
  if (similar !== undefined) return set('name', similar);
  const [elsewhere, another] = list(Gateway).filter(({ metadata }) => metadata.name === name);
  if (!elsewhere || another) return { look: command`kubectl get gateways.gateway.networking.k8s.io -A` };
  const warning = 'Publishes the route through the Gateway of another namespace, if its allowedRoutes admit the route.';
  return { ...set('namespace', elsewhere.metadata.namespace), warning };
}
