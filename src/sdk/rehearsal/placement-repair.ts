import { podRequests } from '../capacity.ts';
import type { Repair } from '../commands.ts';
import { formatAmounts } from '../quantities.ts';
import { changePods } from '../repairs.ts';
import type { PodInfo } from './model.ts';
import type { Obstacle } from './node-rules.ts';
import type { NewPod, Scheduler } from './scheduler.ts';
import { hardSpreadOf } from './topology.ts';

/** The first rule that keeps the Pod from a Node gives the advice. A Node that only lacks room is nearest to a remedy. */
const advice: readonly (readonly [Obstacle['rule'], string])[] = [
  [
    'room',
    'Add a Node first, or lower the requests. If your platform adds a Node before a drain, rehearse with --surge.',
  ],
  ['attach-limit', 'Add a Node first, because the other Nodes can attach no more volumes.'],
  ['host-port', 'Add a Node first, or remove the hostPort.'],
  ['anti-affinity', 'Add a Node first, or make the Pod anti-affinity preferred instead of required.'],
  ['spread', 'Add a Node in the same domain first, or set whenUnsatisfiable to ScheduleAnyway.'],
  ['affinity', 'Make room beside the Pods that the Pod affinity names, or make the affinity preferred.'],
  [
    'volume',
    'Add a Node that can use the volume. If the volume is local, move its data first, or plan for the outage.',
  ],
  ['node-affinity', 'Add a Node with the labels that the Pod selects, or widen its nodeSelector or node affinity.'],
  ['taint', 'Add a Node first, or let the Pod tolerate the taint of another Node.'],
  ['closed', 'Add a Node first, or bring back a Node that is cordoned or NotReady.'],
];

/** Says how a replacement can get a Node. A command is offered only if the model then finds a Node. */
export function repairOfUnschedulable(
  old: PodInfo,
  { pod }: NewPod,
  obstacles: readonly Obstacle[],
  scheduler: Scheduler,
): Repair {
  const [rule, text] = advice.find(([candidate]) => obstacles.some(({ rule }) => rule === candidate)) ?? [];
  if (obstacles.some(({ rule }) => rule === 'spread')) {
    const honoring = hardSpreadOf(pod).map(constraint => ({ ...constraint, nodeTaintsPolicy: 'Honor' }));
    const changed = { ...pod, spec: { ...pod.spec, topologySpreadConstraints: honoring } };
    const topologySpreadConstraints = honoring.map(({ topologyKey, nodeTaintsPolicy }) => ({
      topologyKey,
      nodeTaintsPolicy,
    }));
    // A patch merges the constraints by their key.
    const hasOnlyThese = pod.spec?.topologySpreadConstraints?.length === honoring.length;
    if (hasOnlyThese && scheduler.feasibleNodes(scheduler.prepare(old, changed), 1).length > 0)
      return {
        ...changePods(old.pod, { topologySpreadConstraints }),
        advice: 'A cordoned or lost Node counts as an empty domain, unless nodeTaintsPolicy is Honor.',
      };
  }
  const requests = new Map([...podRequests(pod)].filter(([resource]) => resource !== 'pods'));
  const size = rule === 'room' && requests.size > 0 ? `The Pod requests ${formatAmounts(requests)}. ` : '';
  return { advice: `${size}${text}` };
}
