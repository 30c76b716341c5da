import { Event, Node } from 'kubefault/resources';
import { defineCheck, describe, eventTime, excerpt, groupBy, latest, type Reader } from 'kubefault/sdk';
import { isAgent, victimOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No Node had a SystemOOM recently',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#node-out-of-memory-behavior',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Event],
  options: {
    window: { description: 'Older events do not count', type: 'string', format: 'duration', default: '6h' },
  },
  messages: {
    killed: 'ran out of memory (SystemOOM), and the OOM killer killed {victims}',
    killedAgent: {
      text: 'ran out of memory (SystemOOM), and the OOM killer killed {victims}, which the Node needs',
      severity: 'high',
    },
  },
  repair: 'Reserve memory in /var/lib/kubelet/config.yaml (systemReserved, kubeReserved), and give large Pods a limit.',
  causedBy: { 'capacity/node-memory-low': 'same-node' },

  examine({ metadata }, { derive, older, options, report }) {
    const kills = (derive(killsByNode).get(metadata.name) ?? []).filter(({ at }) => !at || !older(at, options.window));
    if (kills.length === 0) return;
    const victims = [...new Set(kills.map(({ victim }) => victim))];
    const agents = victims.filter(isAgent);
    const since = latest(kills.flatMap(({ at }) => at ?? []));
    const data = { victims: excerpt((agents.length > 0 ? agents : victims).join(', '), 100) };
    report(agents.length > 0 ? 'killedAgent' : 'killed', data, {
      since,
      recurs: true,
      repair: () => ({ look: describe({ kind: 'Node', name: metadata.name }) }),
    });
  },

  evidence: ({ metadata }, { derive }) =>
    (derive(killsByNode).get(metadata.name) ?? []).map(({ at, message }) => `${at ?? 'at an unknown time'} ${message}`),
});

/** A fact for `derive`: what the kernel of each Node killed, by name of the Node. */
const killsByNode = ({ list }: Reader<typeof Event>) =>
  groupBy(
    list(Event).flatMap(event => {
      const victim = event.involvedObject?.kind === 'Node' ? victimOf(event) : undefined;
      const node = event.involvedObject?.name ?? '';
      return victim === undefined ? [] : { node, victim, at: eventTime(event), message: excerpt(event.message ?? '') };
    }),
    ({ node }) => node,
  );
