import { CustomResourceDefinition } from '../resources/custom-resource-definition.ts';
import { Node } from '../resources/node.ts';
import { reaches, type Threshold } from '../results/severity.ts';
import { membersAmong } from '../runner/custom-kinds.ts';
import { isAfterPin, isKindRequired, isNeededInNamespace, isOfFamily } from '../runner/exemptions.ts';
import { documentsOf, enrichesOf, type Plan, readsOf } from '../runner/plan.ts';
import { builtin, type Registered } from '../runner/registry.ts';
import { worstOf } from '../runner/report.ts';
import type { Access } from './permissions.ts';

/** The answer of the API server for one access. `unknown`: the server did not answer. */
export interface AccessAnswer {
  readonly outcome: 'allowed' | 'denied' | 'unknown';
  /** The words of the server, or the reason why there is no answer. Can be empty. */
  readonly reason: string;
}

/** A check that can be inconclusive because a permission is missing. */
export interface UncertainCheck {
  readonly check: string;
  /** Does the check block if its verdict is inconclusive? */
  readonly blocks: boolean;
  /** `unknown`: no access is denied, but the server did not answer for some. */
  readonly outcome: 'denied' | 'unknown';
  /** The gaps that the check would have, by resource or document. */
  readonly missing: readonly {
    readonly of: string;
    readonly denied: readonly Access[];
    readonly unknown: readonly Access[];
  }[];
}

/** An access with its answer, and the checks that a missing permission affects. */
export interface AnsweredAccess extends AccessAnswer {
  readonly access: Access;
  /** Checks that can be inconclusive without this access. */
  readonly checks: readonly Pick<UncertainCheck, 'check' | 'blocks'>[];
  /** Checks that stay conclusive, but whose findings have fewer lines of evidence. */
  readonly decorates: readonly string[];
}

/** Predicts a run: which permissions are granted, and which checks could become inconclusive. */
export interface Preflight {
  readonly accesses: readonly AnsweredAccess[];
  readonly uncertain: readonly UncertainCheck[];
  /** The run needs to see a Ready Node, and may not list Nodes: see presence.ts. */
  readonly lacksNodes: boolean;
  /** The exit code of a run without findings. */
  readonly exit: 0 | 3;
}

/** The settings of a run that decide whether a missing permission blocks. */
export interface PreflightOptions {
  readonly failOn: Threshold;
  readonly namespaces?: readonly string[] | undefined;
  readonly pin?: string | undefined;
}

/** An access with the answer of the API server. */
interface AskedAccess {
  readonly access: Access;
  readonly answer: AccessAnswer;
}

/**
 * Predicts from the answers of the API server which checks can be inconclusive. A run may still decide such a check, if
 * the check does not need the missing evidence after all.
 */
export function preflight(
  plan: Pick<Plan, 'selected' | 'resources' | 'documents' | 'sheets'>,
  asked: readonly AskedAccess[],
  options: PreflightOptions,
): Preflight {
  const { selected } = plan;
  const needed = [...plan.resources, ...plan.documents].filter(isNeededInNamespace).map(({ id }) => id);
  const isExempt = ({ plugin, check }: Registered, { of, unknown }: UncertainCheck['missing'][number]): boolean =>
    plugin === builtin &&
    unknown.length === 0 &&
    (isOfFamily(check, of)
      ? !isKindRequired(of, plan.resources, { ...options, plan })
      : options.namespaces !== undefined && !needed.includes(of));
  const refused = asked.filter(({ answer }) => answer.outcome !== 'allowed');
  const uncertain = selected.flatMap(entry => {
    const missing = missingFor(entry, refused, plan);
    if (missing.length === 0) return [];
    const canBlock = reaches(worstOf(entry.check), options.failOn) && !isAfterPin(entry, options.pin);
    const blocks = canBlock && missing.some(gap => !isExempt(entry, gap));
    const outcome = missing.some(({ denied }) => denied.length > 0) ? 'denied' : 'unknown';
    return [{ check: entry.id, blocks, outcome, missing } as const];
  });
  const accesses = asked.map(({ access, answer }) => ({
    access,
    ...answer,
    checks: uncertain
      .filter(({ missing }) => missing.some(({ denied, unknown }) => [...denied, ...unknown].includes(access)))
      .map(({ check, blocks }) => ({ check, blocks })),
    decorates: answer.outcome === 'allowed' ? [] : decoratedBy(access, selected),
  }));
  const nodes = asked.find(({ access }) => access.of.includes(Node.id))?.answer.outcome ?? 'unknown';
  const lacksNodes = nodes === 'unknown' || (nodes === 'denied' && !options.namespaces);
  const passes = !lacksNodes && !uncertain.some(({ blocks }) => blocks);
  return { accesses, uncertain, lacksNodes, exit: passes ? 0 : 3 };
}

/** The evidence that decides the verdict of a check, and that the check may not read. */
const missingFor = (
  { check }: Registered,
  refused: readonly AskedAccess[],
  plan: Pick<Plan, 'resources' | 'sheets'>,
): UncertainCheck['missing'] =>
  [
    ...new Set(
      [
        ...readsOf(check).flatMap(resource =>
          resource.family ? [CustomResourceDefinition, ...membersAmong(plan, resource)] : resource,
        ),
        ...documentsOf(check),
      ].map(({ id }) => id),
    ),
  ]
    .toSorted()
    .map(of => ({ of, ...refusalsOf(of, refused) }))
    .filter(({ denied, unknown }) => denied.length > 0 || unknown.length > 0);

/** The accesses to one resource or document that were denied, and those without an answer. */
function refusalsOf(
  of: string,
  refused: readonly AskedAccess[],
): Pick<UncertainCheck['missing'][number], 'denied' | 'unknown'> {
  const accesses = (outcome: UncertainCheck['outcome']): readonly Access[] =>
    refused
      .filter(({ access, answer }) => access.of.includes(of) && answer.outcome === outcome)
      .map(({ access }) => access);
  return { denied: accesses('denied'), unknown: accesses('unknown') };
}

/** The ids of the checks whose findings have fewer lines of evidence without this access. */
const decoratedBy = (access: Access, selected: Plan['selected']): readonly string[] =>
  selected.filter(({ check }) => enrichesOf(check).some(({ id }) => access.of.includes(id))).map(({ id }) => id);
