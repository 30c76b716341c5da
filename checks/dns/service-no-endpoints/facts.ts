import type { EndpointSlice } from 'kubefault/resources';
import { readyEndpoints } from 'kubefault/sdk';

/**
 * Counts the ready endpoints in some slices. A Pod with two IP families is in two slices, so only the family with
 * more endpoints counts. While slices are rewritten, a Pod can be in more slices, so each address counts once.
 */
export const readyIn = (slices: readonly EndpointSlice[]): number =>
  [...new Set(slices.map(({ addressType }) => addressType))]
    .map(family => slices.filter(({ addressType }) => addressType === family).flatMap(slice => readyEndpoints(slice)))
    .reduce((most, ready) => Math.max(most, new Set(ready.map(({ addresses }) => addresses?.[0])).size), 0);
