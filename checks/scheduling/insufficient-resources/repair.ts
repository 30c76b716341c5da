import type { Pod } from 'kubefault/resources';
import {
  amountsOf,
  asInLastSuccess,
  type Container,
  ifSeen,
  input,
  type Repair,
  type Shortage,
  setResource,
} from 'kubefault/sdk';

/** The first scarce resource that a container can request, and the container that requests the most of it. */
export function largestRequest(
  { spec }: Pod,
  scarce: readonly Shortage[],
): { readonly resource: string; readonly container: string } {
  const resource = scarce.find(({ resource }) => resource !== 'pods')?.resource ?? 'cpu';
  const amountOf = ({ resources }: Container): bigint => amountsOf(resources?.requests).get(resource) ?? 0n;
  const [first, ...others] = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  const largest = others.reduce((a, b) => (a && amountOf(a) >= amountOf(b) ? a : b), first);
  return { resource, container: largest?.name ?? 'CONTAINER' };
}

/** Only the team knows what its program needs, so the request is an input. No request helps if only Pod slots lack. */
export function lowerRequest(
  pod: Pod,
  scarce: readonly Shortage[],
  reader: Parameters<typeof asInLastSuccess>[3],
): Repair | undefined {
  if (scarce.every(({ resource }) => resource === 'pods')) return undefined;
  const { resource, container } = largestRequest(pod, scarce);
  const earlier = ifSeen(() => asInLastSuccess(pod, container, ['resources'], reader));
  if (earlier) return earlier;
  const request = input('REQUEST');
  // The limit of a GPU or of huge pages must equal the request.
  const limit = ['cpu', 'memory', 'ephemeral-storage'].includes(resource) ? undefined : request;
  return setResource(pod, container, resource, { request, limit });
}
