import { type AnyDocument, isDocument } from '../documents/document.ts';
import type { Source } from '../evidence/source.ts';
import type { Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import { isCustomId } from '../resources/api-groups.ts';
import { builtinResources } from '../resources/builtin-resources.ts';
import { type AnyResource, CustomResourceDefinition, Lease, Role, RoleBinding } from '../resources/index.ts';
import { groupOf } from '../resources/resource.ts';
import type { Gap } from '../results/gap.ts';
import type { CheckResult } from '../results/result.ts';
import { reaches, type Threshold } from '../results/severity.ts';
import { isIncomplete } from '../results/verdict.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { CustomResource } from '../sdk/custom-resources/resources.ts';
import { isSheetOf, sheetOf } from '../sdk/custom-resources/sheets.ts';
import { joinSome } from '../sdk/text.ts';
import { plural } from '../text/plural.ts';
import { isLater } from '../version.ts';
import { groupAndKindIn } from './custom-kinds.ts';
import type { ExaminedCheck } from './examine.ts';
import { findingId } from './finding-id.ts';
import { allowedByDefault, capabilityOf, type Plan, readsOf } from './plan.ts';
import { builtin, type Registered } from './registry.ts';

/** What decides which findings and gaps do not block, although no waiver covers them. */
export interface Exemptions {
  readonly plan: Pick<Plan, 'resources' | 'documents' | 'sheets'>;
  readonly failOn: Threshold;
  readonly source: Pick<Source, 'isTooOldFor'>;
  readonly namespaces?: readonly string[] | undefined;
  /** A version of kubefault. Checks that later versions added report, and do not block. */
  readonly pin?: string | undefined;
}

/** Was this check added after the pinned version? */
export const isAfterPin = ({ check, plugin }: Registered, pin: string | undefined): boolean =>
  plugin === builtin && pin !== undefined && isLater(check.addedIn ?? pin, pin);

/**
 * Must a run over namespaces be allowed to read this evidence there? A team has at least the role `view` in its namespace.
 * Evidence that the user asked for with `--allow` is always needed.
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles
 */
export function isNeededInNamespace(evidence: AnyResource | AnyDocument): boolean {
  if (!allowedByDefault.includes(capabilityOf(evidence))) return true;
  if (isDocument(evidence)) return evidence.permission !== undefined && !evidence.permission.clusterScoped;
  const isInView = ![Lease, Role, RoleBinding].some(({ id }) => id === evidence.id);
  return evidence.namespaced && isInView && builtinResources.some(({ id, custom }) => id === evidence.id && !custom);
}

/** Whose gap it is. */
interface GapOrigin {
  /** The version that added the check. */
  readonly addedIn?: string | undefined;
  /** True if the evidence is read only because it belongs to a family of custom resources. */
  readonly isOfFamily?: boolean;
}

/** Marks a gap that does not block. */
export function withExemption(
  gap: Gap,
  tables: readonly Table[],
  options: Exemptions,
  { addedIn, isOfFamily: isMember }: GapOrigin = {},
): Gap {
  const isUnread = gap.key === undefined && (gap.reason === 'forbidden' || gap.reason === 'not-recorded');
  const isOld = options.source.isTooOldFor?.(gap, addedIn) === true;
  if (
    isMember &&
    isUnread &&
    !isKindRequired(
      gap.of,
      tables.map(({ resource }) => resource),
      options,
      isOld,
    )
  )
    return { ...gap, exempt: 'optional-kind' };
  if (isOld && !(isMember && isUnread)) return { ...gap, exempt: 'older-recording' };
  return isBeyondNamespaces(gap, tables, options) ? { ...gap, exempt: 'beyond-namespace' } : gap;
}

/** Does the check read this resource because of a family of custom resources? */
export const isOfFamily = (check: AnyCheck, id: string): boolean =>
  (id === CustomResourceDefinition.id || isCustomId(id)) && readsOf(check).some(({ family }) => family);

/** Has the user asked for this custom kind, or for a kind that the unread CustomResourceDefinitions may hide? */
export function isKindRequired(
  id: string,
  installed: readonly AnyResource[],
  { plan, failOn, namespaces }: Omit<Exemptions, 'source'>,
  isOld = false,
): boolean {
  const required = plan.sheets.filter(({ ignore }) => !ignore);
  if (id === CustomResourceDefinition.id)
    return required.some(sheet => !installed.some(resource => isSheetOf(sheet, groupAndKindIn(resource))));
  const kind = groupAndKindIn({ id });
  // A released check of severity medium has read five kinds. Their gaps keep blocking where they blocked.
  const hasBlocked = sheetOf(kind)?.addedIn === '0.1.1' && reaches('medium', failOn) && !namespaces && !isOld;
  return hasBlocked || required.some(sheet => isSheetOf(sheet, kind));
}

/** Joins the gaps of optional kinds to one gap for each reason, because a cluster can have a thousand kinds. */
function joinOptional(gaps: readonly Gap[], tables: readonly Table[]): readonly Gap[] {
  const [optional, others] = [true, false].map(wanted =>
    gaps.filter(({ exempt }) => (exempt === 'optional-kind') === wanted),
  );
  const names = new Map(tables.map(({ resource }) => [resource.id, `${resource.plural}.${groupOf(resource)}`]));
  const joined = [...groupBy(optional ?? [], ({ reason }) => reason)].map(([reason, some]): Gap => {
    const named = joinSome([...new Set(some.map(({ of }) => names.get(of) ?? of))], 3);
    const [detail, remedy] =
      reason === 'forbidden'
        ? [`this user may not list ${named}`, 'kubefault rbac --from-cluster prints a role with all custom kinds']
        : [`the recording lacks ${named}`, 'kubefault snapshot create records all custom kinds'];
    return { of: CustomResource.id, reason, detail, remedy, exempt: 'optional-kind' };
  });
  return [...(others ?? []), ...joined];
}

/** Was this evidence refused, and does a team with the rights of its namespaces lack it as a rule? */
function isBeyondNamespaces({ of, key, reason }: Gap, tables: readonly Table[], options: Exemptions): boolean {
  const { namespaces, plan } = options;
  const evidence = [...plan.resources, ...plan.documents].find(({ id }) => id === of);
  if (!namespaces || reason !== 'forbidden' || !evidence) return false;
  if (!isNeededInNamespace(evidence)) return true;
  if (!allowedByDefault.includes(capabilityOf(evidence))) return false;
  // The name of a document has its namespace: `shop/web-1/web`, `Pod shop/web-1`.
  if (isDocument(evidence)) return !namespaces.includes(/([^ /]+)\//.exec(key ?? '')?.[1] ?? namespaces[0] ?? '');
  const table = tables.find(({ resource }) => resource.id === of);
  return namespaces.every(namespace => table?.seen.has(namespace));
}

/** Marks what does not block in the result of a built-in check. The gaps of a plugin always count. */
export function withExemptions(
  result: Omit<CheckResult, 'gate'>,
  { entry, examination }: Pick<ExaminedCheck, 'entry' | 'examination'>,
  tables: readonly Table[],
  options: Exemptions,
): Omit<CheckResult, 'gate'> {
  if (entry.plugin !== builtin) return result;
  const { pin } = options;
  const { addedIn } = entry.check;
  const marked = result.gaps.map(gap =>
    withExemption(gap, tables, options, { addedIn, isOfFamily: isOfFamily(entry.check, gap.of) }),
  );
  const gaps = marked.some(({ exempt }) => exempt === 'optional-kind') ? joinOptional(marked, tables) : marked;
  if (pin === undefined) return { ...result, gaps };
  const exempt = 'pinned' as const;
  const isLaterCheck = isAfterPin(entry, pin);
  const later = new Set(
    examination.reported
      .filter(found => isLater(found.addedIn ?? pin, pin))
      .map(found => findingId(entry.id, found).id),
  );
  const findings = result.findings.map(finding =>
    isLaterCheck || later.has(finding.id) ? { ...finding, exempt } : finding,
  );
  return { ...result, gaps, findings, ...(isLaterCheck && { exempt }) };
}

/** Says in one sentence for each exemption what does not block. */
export function notesOnExemptions(results: readonly CheckResult[], { plan, pin }: Exemptions): readonly string[] {
  const checksWith = (exempt: Gap['exempt']): readonly CheckResult[] =>
    results.filter(({ gaps }) => gaps.some(gap => gap.exempt === exempt));
  const [refused, unrecorded] = [checksWith('beyond-namespace'), checksWith('older-recording')];
  const refusedIds = new Set(refused.flatMap(({ gaps }) => gaps.flatMap(gap => (gap.exempt ? gap.of : []))));
  const names = [...plan.resources, ...plan.documents]
    .filter(({ id }) => refusedIds.has(id))
    .map(evidence => {
      const name = isDocument(evidence) ? evidence.id : evidence.plural;
      return isNeededInNamespace(evidence) ? `${name} of other namespaces` : name;
    });
  const optional = results.flatMap(({ gaps }) => gaps.filter(({ exempt }) => exempt === 'optional-kind'));
  // The last check reads the most kinds.
  const ofKinds = [...new Map(optional.map(gap => [gap.reason, gap])).values()];
  const pinned = results.filter(({ exempt }) => exempt);
  const withProblems = pinned.filter(result => result.findings.length > 0 || isIncomplete(result));
  return [
    refused.length > 0 &&
      `Not examined, because this user may not read them: ${[...new Set(names)].toSorted().join(', ')}. That limits ${plural(refused.length, 'check')}, and does not block.`,
    unrecorded.length > 0 &&
      `The recording is older than the evidence of ${plural(unrecorded.length, 'check')}. That does not block. To examine everything, record again.`,
    ...ofKinds.map(
      ({ detail, remedy }) => `Some custom resources were not examined: ${detail}. That does not block. ${remedy}.`,
    ),
    pinned.length > 0 &&
      `The gate is pinned to kubefault ${pin}: ${plural(pinned.length, 'later check')} cannot block, and ${withProblems.length} of them did not pass.`,
  ].filter(note => note !== false);
}
