import { DaemonSet, Deployment, Node, Pod } from 'kubefault/resources';
import {
  candidates,
  defineCheck,
  devicePluginFails,
  devicePluginsFor,
  formatShortages,
  ifSeen,
  makeRoomForRollout,
  notWaiting,
  ofLastSuccess,
  plural,
  toRef,
  unscheduledSince,
  waitsForSpareRoom,
} from 'kubefault/sdk';
import { byShortage, linesOfResources } from './facts.ts';
import { largestRequest, lowerRequest } from './repair.ts';

export default defineCheck({
  version: 3,
  title: 'No Pod is unschedulable because of insufficient CPU, memory or other resources',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#troubleshooting',
  subject: Pod,
  reads: [Node],
  enriches: [DaemonSet, Deployment, ...ofLastSuccess],
  grace: '2m',
  messages: {
    full: {
      text: 'is unschedulable on {nodes} that it may run on; the best fit {closest} has insufficient resources: {shortages}',
      repair: 'Add a Node, or lower the {resource} request of container {container}.',
    },
    neverFits: {
      text: 'is unschedulable even on an empty Node; the best fit {largest} has insufficient resources: {shortages}',
      repair: 'Add a Node with more {resource}, or lower the request of container {container}.',
    },
  },
  fields: ['resources'],
  causedBy: {
    'workload/pod-evicted': 'predecessor',
    'node/not-ready': 'related',
    'node/heartbeat-lost': 'related',
    'maintenance/node-left-cordoned': 'related',
    'capacity/node-pod-slots-exhausted': 'related',
    'scheduling/pod-preempted': 'same-pod',
    ...devicePluginFails,
  },

  examine(pod, { derive, report, skip }) {
    const reason = notWaiting(pod);
    if (reason) return skip(reason);
    const all = derive(candidates).for(pod);
    const open = all.filter(({ taints }) => taints.length === 0);
    const [closest] = open.toSorted(byShortage(({ lacks }) => lacks));
    if (!closest) return skip('no Node matches its nodeSelector, node affinity and tolerations');
    const [fromElsewhere] = closest.fromElsewhere;
    if (closest.lacks.length === 0)
      return fromElsewhere ? skip(`requests ${fromElsewhere}, which Nodes do not provide`) : undefined;
    const since = unscheduledSince(pod);
    const [largest] = all.toSorted(byShortage(({ tooSmall }) => tooSmall));
    const isKnown = all.every(({ node }) => node.status?.allocatable);
    if (isKnown && largest && largest.tooSmall.length > 0) {
      const shortages = formatShortages(largest.tooSmall, 'allocatable');
      const data = { shortages, largest: largest.node.metadata.name, ...largestRequest(pod, largest.tooSmall) };
      return report('neverFits', data, {
        since,
        related: reader => devicePluginsFor(largest.tooSmall, reader),
        repair: reader => lowerRequest(pod, largest.tooSmall, reader),
      });
    }
    if (isKnown && waitsForSpareRoom(pod)) return skip('has a negative priority, and waits for spare room');
    // These Nodes have enough resources, but have an untolerated taint or have reached their Pod limit.
    const hasRoom = ({ lacks }: (typeof all)[number]): boolean => lacks.every(({ resource }) => resource === 'pods');
    const withRoom = all.filter(hasRoom).map(({ node }) => toRef(node));
    const [nodes, shortages] = [plural(open.length, 'Node'), formatShortages(closest.lacks, 'free')];
    const data = { nodes, closest: closest.node.metadata.name, shortages, ...largestRequest(pod, closest.lacks) };
    report('full', data, {
      since,
      *related(reader) {
        yield* withRoom;
        yield* devicePluginsFor(closest.lacks, reader);
      },
      repair: reader => ifSeen(() => makeRoomForRollout(pod, reader)) ?? lowerRequest(pod, closest.lacks, reader),
    });
  },

  evidence: (pod, { derive, list }) => linesOfResources(pod, derive(candidates).for(pod), list),
});
