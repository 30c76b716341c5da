import type { Table } from '../evidence/table.ts';
import { Node } from '../resources/index.ts';
import { blockReasonOfFinding } from '../results/gate.ts';
import type { Rehearsal, UpgradeStep } from '../results/rehearsal.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { nodesOf, unknownNodes } from '../sdk/rehearsal/change.ts';
import { joinSome } from '../sdk/text.ts';
import { plural } from '../text/plural.ts';
import type { ExaminedCheck } from './examine.ts';
import { missingNamespace } from './presence.ts';
import type { RunOptions } from './run-options.ts';

/** What a rehearsal adds to the end of a run. */
interface RehearsalEnd {
  readonly rehearsal: Rehearsal;
  readonly notes: readonly string[];
  /** Nodes and namespaces that the user named and that do not exist, one sentence each. */
  readonly absent: readonly string[];
}

/** Undefined: the run is no rehearsal. */
export function rehearsalOf(
  options: RunOptions,
  tables: readonly Table[],
  examined: readonly ExaminedCheck[],
  results: readonly CheckResult[],
): RehearsalEnd | undefined {
  const { rehearsal: change, targetVersion } = options.settings;
  if (!change) return undefined;
  const { action, namespaces } = change;
  const table = tables.find(({ resource }) => resource.id === Node.id);
  const all = (table?.objects ?? []) as readonly Node[];
  const nodes = nodesOf(change, all).map(({ metadata }) => metadata.name);
  const shown = examined.flatMap(({ examination }) => examination.shown ?? []);
  const moves = shown.flatMap(({ moves = [] }) => moves);
  const blocking = results
    .flatMap(({ findings }) => findings)
    .filter(finding => blockReasonOfFinding(finding, options.failOn, options.onlyNew));
  const isUpgrade = action === 'upgrade' && targetVersion !== undefined;
  const subject = isUpgrade
    ? `the upgrade to ${targetVersion}, with a drain of ${plural(nodes.length, 'Node')} in turn`
    : `the ${action} of ${joinSome(nodes, 5) || 'no Node'}`;
  const placed = moves.filter(({ problem }) => problem === undefined).length;
  return {
    rehearsal: {
      action,
      nodes,
      moves,
      ...(isUpgrade && { targetVersion, steps: stepsOf(targetVersion, nodes, blocking) }),
    },
    notes: [
      `Rehearsed ${subject}: ${placed} of ${plural(moves.length, 'Pod')} can be replaced. Nothing was changed.`,
      ...(namespaces ? [`Only the workloads of ${namespaces.join(', ')} are reported.`] : []),
      ...shown.flatMap(({ notes = [] }) => notes),
    ],
    absent: [
      ...(table?.gap ? [] : unknownNodes(change, all)),
      ...(namespaces ?? []).flatMap(name => missingNamespace(name, tables)),
    ],
  };
}

/** A finding about workloads blocks the drains of the Nodes that it names. All other findings block the control plane. */
function stepsOf(target: string, nodes: readonly string[], blocking: readonly Finding[]): readonly UpgradeStep[] {
  const byNode = new Map(nodes.map(node => [node, [] as string[]]));
  const ofControlPlane: string[] = [];
  for (const { id, on, related } of blocking) {
    const named = on.kind === 'Cluster' ? [] : [on, ...related].filter(({ kind }) => kind === 'Node');
    const lists = new Set(named.flatMap(({ name }) => [byNode.get(name)].filter(list => list !== undefined)));
    for (const list of lists.size > 0 ? lists : [ofControlPlane]) list.push(id);
  }
  return [
    { title: `Upgrade the control plane to ${target}`, blockedBy: ofControlPlane },
    ...[...byNode].map(([node, blockedBy]) => ({ title: `Drain and upgrade Node ${node}`, node, blockedBy })),
  ];
}
