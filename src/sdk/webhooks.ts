import { type EndpointSlice, type Pod, type Ref, Service, type Wire } from '../resources/index.ts';
import { flagsOf, staticComponents } from './control-plane.ts';
import { condition, withNodes } from './pods.ts';
import type { Reader } from './reader.ts';
import { readyEndpoints, selectedPods, servesPort, slicesOf } from './services.ts';
import { latest } from './time.ts';

/** The Service behind a webhook. `problem` is undefined if no problem is known. */
export interface WebhookBackend {
  readonly problem: string | undefined;
  readonly since: string | undefined;
  readonly related: readonly Ref[];
}

/**
 * Finds the problem of the Service behind a webhook. Undefined: the webhook names no Service.
 *
 * If no port is set, the API server uses port 443. If the Service does not have the port, the API server refuses the
 * call. An ExternalName leads out of the cluster, so nothing more is known about its endpoints.
 * https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#service-reference
 */
export function webhookBackend(
  service: Wire<{ namespace: string; name: string; port: number }> | undefined,
  { derive, get, list }: Pick<Reader<typeof Service | typeof EndpointSlice | typeof Pod>, 'derive' | 'get' | 'list'>,
): WebhookBackend | undefined {
  const { namespace, name, port: number = 443 } = service ?? {};
  if (namespace === undefined || name === undefined) return undefined;
  const related: Ref[] = [{ kind: 'Service', namespace, name }];
  const backend = (problem?: string, since?: string): WebhookBackend => ({ problem, since, related });
  const found = get(Service, { namespace, name });
  if (!found) return backend(`Service ${namespace}/${name} does not exist`);
  if (found.spec?.type === 'ExternalName') return backend();
  const port = found.spec?.ports?.find(port => port.port === number);
  if (!port) return backend(`Service ${namespace}/${name} has no port ${number}`);
  if (found.spec?.clusterIP === 'None' && callsClusterAddresses({ derive }))
    return backend(`Service ${namespace}/${name} is headless, and the API server calls the ClusterIP`);
  const slices = slicesOf(found, { list }).filter(slice => servesPort(slice, port));
  if (slices.some(slice => readyEndpoints(slice).length > 0)) return backend();
  const pods = selectedPods(found, { list });
  related.push(...withNodes(pods));
  const since = latest(pods.flatMap(pod => condition(pod, 'Ready')?.lastTransitionTime ?? []));
  return backend(`Service ${namespace}/${name} has no ready endpoint for port ${number}`, since);
}

/**
 * Does the API server call Services by their cluster address? If --enable-aggregator-routing is set, the API server
 * calls the endpoints instead. If a managed cluster hides the API server, the flag may be set, so the answer is no.
 * https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#enable-kubernetes-apiserver-flags
 */
function callsClusterAddresses({ derive }: Pick<Reader<typeof Pod>, 'derive'>): boolean {
  const servers = derive(staticComponents).get('kube-apiserver') ?? [];
  return (
    servers.some(({ spec }) => spec?.containers?.length) &&
    servers.every(pod => (flagsOf(pod)?.get('enable-aggregator-routing') ?? 'false') === 'false')
  );
}
