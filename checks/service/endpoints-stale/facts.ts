import { type EndpointSlice, Pod, type Service } from 'kubefault/resources';
import {
  condition,
  isLive,
  isReady,
  lastWritten,
  later,
  type Reader,
  readyEndpoints,
  selectedPods,
} from 'kubefault/sdk';

/** A difference between the EndpointSlices of a Service and its Pods. */
export interface Difference {
  readonly pod: string;
  /** RFC 3339. Undefined: the time is unknown. */
  readonly since: string | undefined;
  /** `10.0.0.8 (Pod cart-1 does not exist)` */
  readonly words: string;
}

/** Does the EndpointSlice controller of Kubernetes manage this slice? */
export const isManaged = ({ metadata }: EndpointSlice): boolean =>
  metadata.labels?.['endpointslice.kubernetes.io/managed-by'] === 'endpointslice-controller.k8s.io';

const addressesOf = ({ status }: Pod): readonly string[] =>
  [status?.podIP, ...(status?.podIPs ?? []).map(({ ip }) => ip)].flatMap(ip => ip ?? []);

/** The Ready Pods that the selector matches, and that no slice has. */
export function missingPods(
  service: Service,
  slices: readonly EndpointSlice[],
  reader: Pick<Reader<typeof Pod>, 'list'>,
): readonly Difference[] {
  const families = service.spec?.ipFamilies ?? [];
  const isOfFamily = (ip: string): boolean =>
    families.length === 0 || families.includes(ip.includes(':') ? 'IPv6' : 'IPv4');
  const listed = new Set(slices.flatMap(({ endpoints = [] }) => endpoints.map(({ targetRef }) => targetRef?.name)));
  return selectedPods(service, reader)
    .filter(pod => isLive(pod) && isReady(pod) && !listed.has(pod.metadata.name))
    .filter(pod => addressesOf(pod).some(isOfFamily))
    .map(pod => ({
      pod: pod.metadata.name,
      since: later(condition(pod, 'Ready')?.lastTransitionTime, lastWritten(service.metadata, 'spec')),
      words: pod.metadata.name,
    }));
}

/** The ready endpoints whose Pod cannot accept traffic at this IP address. */
export function staleEndpoints(
  { metadata: { namespace }, spec }: Service,
  slices: readonly EndpointSlice[],
  { get }: Pick<Reader<typeof Pod>, 'get'>,
): readonly Difference[] {
  return slices.flatMap(readyEndpoints).flatMap(({ addresses = [], targetRef }) => {
    const { kind = 'Pod', name, uid } = targetRef ?? {};
    if (kind !== 'Pod' || !name) return [];
    const pod = get(Pod, { namespace, name });
    const ready = pod && condition(pod, 'Ready');
    const isOther = uid !== undefined && pod?.metadata.uid !== undefined && uid !== pod.metadata.uid;
    const hasAddress = pod && addresses.some(address => addressesOf(pod).includes(address));
    let why: string;
    if (!pod) why = 'does not exist';
    else if (isOther) why = 'was replaced by another Pod of this name';
    else if (!hasAddress) why = 'has another IP address';
    else if (ready?.status === 'False' && !spec?.publishNotReadyAddresses) why = 'is not Ready';
    else return [];
    return [{ pod: name, since: ready?.lastTransitionTime, words: `${addresses[0]} (Pod ${name} ${why})` }];
  });
}
