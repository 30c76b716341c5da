import type { Event, Ref } from '../resources/index.ts';
import { Malformed } from '../resources/malformed.ts';
import { formatRef } from '../resources/to-ref.ts';
import { defineDocument } from './document.ts';
import { objectIn } from './object-in.ts';
import { wellFormed } from './well-formed.ts';

/** The highest number of events that are read for one object. More events would add no information. */
const maxEvents = 500;

/**
 * The events of one object. The server keeps events for an hour by default. Events about objects without a namespace,
 * such as Nodes, are in the namespace `default`.
 * https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/event-v1/
 */
export const EventsOf = defineDocument<Ref, readonly Event[]>()({
  id: 'events',
  capability: 'events',
  format: 'json',
  permission: { group: '', resource: 'events', verb: 'list' },
  budget: 200,
  name: formatRef,
  request: ({ kind, namespace = 'default', name }) =>
    `/api/v1/namespaces/${encodeURIComponent(wellFormed(namespace))}/events?${new URLSearchParams({
      fieldSelector: `involvedObject.kind=${kind},involvedObject.name=${name}`,
      limit: String(maxEvents),
    })}`,
  decode: ({ json }, unseen) => {
    const { items, metadata = {} } = objectIn(json) as { items?: unknown; metadata?: { continue?: string } };
    if (!Array.isArray(items)) throw new Malformed('items is not an array');
    if (metadata.continue) return unseen('truncated', `there are more than ${maxEvents} events`);
    return items as readonly Event[];
  },
});
