import { Pod } from 'kubefault/resources';
import {
  type Candidate,
  formatAmounts,
  formatRef,
  formatShortages,
  formatTaint,
  isFinished,
  podRequests,
  type Reader,
  type Shortage,
  toRef,
} from 'kubefault/sdk';

/**
 * Sorts Nodes so that the best fit comes first. The Node with fewer scarce resources wins. If the numbers are equal,
 * the Node whose worst shortage is a smaller share of the request wins.
 */
export const byShortage =
  (of: (candidate: Candidate) => readonly Shortage[]) =>
  (a: Candidate, b: Candidate): number =>
    of(a).length - of(b).length || worst(of(a)) - worst(of(b));

const worst = (shortages: readonly Shortage[]): number =>
  Math.max(0, ...shortages.map(({ wanted, there }) => Number(wanted - there) / Number(wanted)));

/** The evidence lists at most this many Nodes, and at most this many Pods. */
const maxListed = 5;

/** Lines of evidence: the requests of a Pod, the shortages of the closest Nodes, and the largest requests there. */
export function linesOfResources(
  pod: Pod,
  candidates: readonly Candidate[],
  list: Reader<typeof Pod>['list'],
): readonly string[] {
  const sorted = candidates.toSorted(byShortage(({ lacks }) => lacks));
  const closest = sorted.find(({ taints, lacks }) => taints.length === 0 && lacks.length > 0);
  const scarce = closest?.lacks[0]?.resource ?? 'cpu';
  const onClosest = list(Pod, { node: closest?.node.metadata.name ?? '' }).filter(other => !isFinished(other));
  const requesters = onClosest
    .map(other => ({ other, amount: podRequests(other).get(scarce) ?? 0n }))
    .filter(({ amount }) => amount > 0n)
    .toSorted((a, b) => (a.amount < b.amount ? 1 : a.amount > b.amount ? -1 : 0));
  return [
    `the Pod requests ${formatAmounts(podRequests(pod))}`,
    ...sorted.slice(0, maxListed).map(({ node, taints, lacks }) => {
      const why = [formatShortages(lacks, 'free'), taints.map(formatTaint).join(', ')]
        .filter(Boolean)
        .join('; tainted ');
      return `${node.metadata.name}: ${why}`;
    }),
    ...requesters
      .slice(0, maxListed)
      .map(
        ({ other, amount }) =>
          `on ${closest?.node.metadata.name}: ${formatRef(toRef(other))} requests ${formatAmounts(new Map([[scarce, amount]]))}`,
      ),
  ];
}
