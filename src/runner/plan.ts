import picomatch from 'picomatch';
import { type AnyDocument, isDocument } from '../documents/document.ts';
import { failure } from '../errors.ts';
import { groupBy } from '../group-by.ts';
import { builtinResources } from '../resources/builtin-resources.ts';
import { type Capability, CustomResourceDefinition, Namespace, Node } from '../resources/index.ts';
import { type AnyResource, groupOf, type Ref } from '../resources/resource.ts';
import type { Profile, Shard } from '../results/event.ts';
import type { AnyCheck } from '../sdk/check.ts';
import type { Sheet } from '../sdk/custom-resources/sheet.ts';
import { nearestHint } from '../text/nearest.ts';
import type { CustomKindsPlan } from './custom-kinds.ts';
import type { Registered } from './registry.ts';

export interface Selection {
  /** Ids or globs. Empty: all checks of the profile. The profile does not matter for a check that is named here. */
  readonly checks: readonly string[];
  /** Ids or globs of checks that do not run. */
  readonly skip: readonly string[];
  readonly profile: Profile;
  /** Only objects of these namespaces are examined. Other evidence is read from all namespaces. */
  readonly namespaces?: readonly string[] | undefined;
  /** Selects one part of the checks, for runs side by side. */
  readonly shard?: Shard | undefined;
  /** What the run may do. Default: `allowedByDefault`. */
  readonly allowed?: ReadonlySet<Capability>;
  /** True if `checks` are those of `kubefault rehearse`. */
  readonly isRehearsal?: boolean;
  /** The sheets of the configuration and of plugins. */
  readonly sheets?: readonly Sheet[] | undefined;
}

/** The capabilities of a run without `--allow`. */
export const allowedByDefault: readonly Capability[] = ['api', 'events', 'logs'];

/** The checks of a run, and the evidence that they need. */
export interface Plan extends CustomKindsPlan {
  readonly selected: readonly Registered[];
  /** The selected profile. Undefined if single checks were named. */
  readonly profile: Profile | undefined;
  /** All checks, selected or not. */
  readonly registered: readonly Registered[];
  readonly notSelected: readonly { readonly check: string; readonly reason: string }[];
  readonly shard?: Shard | undefined;
  /** Sorted by id, and without families. */
  readonly resources: readonly AnyResource[];
  /** Resources that only decorate findings, and that the run is not allowed to read. */
  readonly withheld: readonly AnyResource[];
  readonly allowed: ReadonlySet<Capability>;
  /** Kinds of documents that checks can ask for. Sorted by id. */
  readonly documents: readonly AnyDocument[];
  /** Masked values that selected checks may read. */
  readonly keeps: ReadonlySet<string>;
}

/** Selects checks, and the evidence for them. `also` names resources that the run itself needs. */
export function plan(registered: readonly Registered[], selection: Selection, also: readonly AnyResource[] = []): Plan {
  const { profile, namespaces, shard, allowed = new Set(allowedByDefault) } = selection;
  const { selected, notSelected } = selectChecks(registered, { ...selection, allowed });
  // Every run looks for a Ready Node, and for its namespaces: see presence.ts.
  const always: readonly AnyResource[] = namespaces ? [Node, Namespace] : [Node];
  return {
    selected,
    profile: selection.checks.length === 0 ? profile : undefined,
    shard,
    registered,
    notSelected,
    allowed,
    sheets: selection.sheets ?? [],
    ...evidenceFor(selected, [...always, ...also], allowed),
    // The recording of any run can be used for a rehearsal.
    keeps: new Set(
      [...selected, ...registered.filter(({ check }) => check.profile === 'rehearsal')].flatMap(
        ({ check }) => check.keeps ?? [],
      ),
    ),
  };
}

/** A selection whose capabilities are decided. */
type AllowedSelection = Selection & Pick<Plan, 'allowed'>;

/**
 * Divides the checks into those that run, and those that do not run, with the reason.
 *
 * @throws KubefaultError if no check remains, or if a pattern matches no check.
 */
function selectChecks(
  registered: readonly Registered[],
  selection: AllowedSelection,
): Pick<Plan, 'selected' | 'notSelected'> {
  const isNamed = matcher(selection.checks, registered);
  const isSkipped = matcher(selection.skip, registered);
  const selected: Registered[] = [];
  const notSelected: { check: string; reason: string }[] = [];
  for (const entry of registered) {
    // A run does not list the checks of rehearsals as left out, and a rehearsal does not list the checks of runs.
    if ((selection.isRehearsal || entry.check.profile === 'rehearsal') && !isNamed(entry.id)) continue;
    const reason = whyNotSelected(entry, selection, isNamed, isSkipped);
    if (reason) notSelected.push({ check: entry.id, reason });
    else selected.push(entry);
  }
  if (selected.length === 0) throw failure('ERR_NOTHING_SELECTED', { reason: countReasons(notSelected) });
  return selection.shard ? checksOfShard(selection.shard, { selected, notSelected }) : { selected, notSelected };
}

/** Several runs can share the checks: `--shard 2/3`. Keeps the checks of this run, and notes where the others run. */
function checksOfShard(
  shard: Shard,
  { selected, notSelected }: Pick<Plan, 'selected' | 'notSelected'>,
): Pick<Plan, 'selected' | 'notSelected'> {
  const partOf = divide(selected, shard);
  const inOtherParts = selected
    .filter(({ id }) => partOf.get(id) !== shard.index)
    .map(({ id }) => ({ check: id, reason: `runs in part ${partOf.get(id)} of ${shard.of}` }));
  return {
    selected: selected.filter(({ id }) => partOf.get(id) === shard.index),
    notSelected: [...notSelected, ...inOtherParts].toSorted((a, b) => (a.check < b.check ? -1 : 1)),
  };
}

/** The evidence that these checks declare. `always` names resources that are read in any case. */
function evidenceFor(
  selected: readonly Registered[],
  always: readonly AnyResource[],
  allowed: Plan['allowed'],
): Pick<Plan, 'resources' | 'families' | 'documents' | 'withheld'> {
  const resources = new Map(always.map(resource => [resource.id, resource]));
  const documents = new Map<string, AnyDocument>();
  const withheld = new Map<string, AnyResource>();
  for (const { check } of selected) {
    for (const resource of readsOf(check)) {
      // A plugin can declare a built-in resource itself, for example without hidden values. This declaration counts.
      const isReplaced = builtinResources.includes(resource) && resources.has(resource.id);
      if (!isReplaced) resources.set(resource.id, resource);
    }
    for (const document of documentsOf(check)) documents.set(document.id, document);
    for (const extra of enrichesOf(check)) {
      const isAllowed = allowed.has(capabilityOf(extra));
      // A document that is not allowed becomes a gap when a check asks for it. So only resources are noted as withheld.
      if (!isDocument(extra)) (isAllowed ? resources : withheld).set(extra.id, extra);
      else if (isAllowed) documents.set(extra.id, extra);
    }
  }
  const families = sortedById(resources).filter(({ family }) => family);
  if (families.length > 0)
    resources.set(CustomResourceDefinition.id, resources.get(CustomResourceDefinition.id) ?? CustomResourceDefinition);
  return {
    resources: sortedById(resources).filter(({ family }) => !family),
    families,
    documents: sortedById(documents),
    withheld: sortedById(withheld),
  };
}

const sortedById = <T>(byId: ReadonlyMap<string, T>): readonly T[] =>
  [...byId].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);

/** Resources that decide the verdict of a check. */
export const readsOf = (check: AnyCheck): readonly AnyResource[] => [...subjectsOf(check), ...(check.reads ?? [])];

/** Documents that decide the verdict of a check. */
export const documentsOf = (check: AnyCheck): readonly AnyDocument[] => check.documents ?? [];

/** Evidence that only decorates findings, such as events. If the run may not read this evidence, the verdict stays. */
export const enrichesOf = (check: AnyCheck): readonly (AnyResource | AnyDocument)[] => check.enriches ?? [];

/** Capabilities without which a check cannot be decided. */
export const needs = (check: AnyCheck): readonly Capability[] => [
  ...new Set([...readsOf(check), ...documentsOf(check)].map(capabilityOf)),
];

/**
 * The capability that reading this evidence needs. Reading Secrets always needs `secrets`, also if a plugin declares
 * another capability.
 */
export function capabilityOf(evidence: AnyResource | AnyDocument): Capability {
  const permission = isDocument(evidence)
    ? evidence.permission
    : { group: groupOf(evidence), resource: evidence.plural };
  const isSecrets = permission?.group === '' && permission.resource === 'secrets';
  return isSecrets ? 'secrets' : (evidence.capability ?? 'api');
}

/** The resources whose objects a check examines. */
export const subjectsOf = (check: AnyCheck): readonly AnyResource[] =>
  Array.isArray(check.subject) ? check.subject : [check.subject];

/**
 * Divides the checks among the parts of a run. Returns the part of each check, by id of the check. Parts count from 1.
 * The checks of one layer stay together, because they read the same resources.
 */
function divide(checks: readonly Registered[], { index, of }: Shard): ReadonlyMap<string, number> {
  const layers = [...groupBy(checks, ({ layer }) => layer).values()].toSorted((a, b) => b.length - a.length);
  if (of > layers.length)
    throw failure('ERR_USAGE', {
      detail: `--shard ${index}/${of}: the selected checks belong to ${layers.length} layers, and a layer cannot be split`,
      command: 'run',
    });
  const parts = Array.from({ length: of }, (): Registered[] => []);
  for (const layer of layers) {
    const [smallest] = parts.toSorted((a, b) => a.length - b.length);
    smallest?.push(...layer);
  }
  return new Map(parts.flatMap((part, i) => part.map(({ id }) => [id, i + 1] as const)));
}

/** The layers of these checks: `dns`, `node`, and `acme:storage` for a plugin. */
const layersOf = (registered: readonly Pick<Registered, 'id'>[]): readonly string[] => [
  ...new Set(registered.map(({ id }) => id.slice(0, id.lastIndexOf('/')))),
];

/** The error for a layer, id or glob that matches no check. */
export const unknownCheck = (pattern: string, registered: readonly Pick<Registered, 'id'>[]): Error =>
  failure('ERR_CHECK_UNKNOWN', {
    pattern,
    count: registered.length,
    nearest: nearestHint(pattern, [...layersOf(registered), ...registered.map(({ id }) => id)]),
  });

/**
 * Returns a function that tests whether an id matches a pattern. A layer stands for all its checks: `dns` for `dns/*`.
 * Throws if one of the patterns matches no check.
 */
export function matcher(
  patterns: readonly string[],
  registered: readonly Pick<Registered, 'id'>[],
): (id: string) => boolean {
  const tests = patterns.map(pattern => {
    const matches = patternOf(pattern);
    if (!registered.some(({ id }) => matches(id))) throw unknownCheck(pattern, registered);
    return matches;
  });
  return id => tests.some(matches => matches(id));
}

/** Returns a function that tests whether an id matches this pattern: a layer, an id or a glob. */
export function patternOf(pattern: string): (id: string) => boolean {
  const globs = pattern.includes('/') ? [pattern] : [pattern, `${pattern}/*`];
  // picomatch throws if the pattern is empty.
  return pattern === '' ? () => false : picomatch(globs);
}

/** Why a check does not run. Undefined if the check runs. */
function whyNotSelected(
  { id, check }: Registered,
  { checks, profile, namespaces, allowed }: AllowedSelection,
  isNamed: (id: string) => boolean,
  isSkipped: (id: string) => boolean,
): string | undefined {
  if (isSkipped(id)) return 'skipped by --skip';
  if (checks.length > 0 && !isNamed(id)) return 'not among the named checks';
  if (checks.length === 0 && profile !== 'all' && check.profile !== profile)
    return `belongs to profile ${check.profile}; --profile all selects it`;
  const denied = needs(check).filter(capability => !allowed.has(capability));
  if (denied.length > 0) return denied.map(reasonOfDenied).join(', ');
  if (namespaces && !subjectsOf(check).some(subject => canBeIn(namespaces, subject, check)))
    return 'examines no object in the namespaces selected with -n';
  return undefined;
}

const reasonOfDenied = (capability: Capability): string =>
  capability === 'history'
    ? 'needs an earlier recording to compare with: --history FILE'
    : `needs the capability ${capability}: --allow ${capability}`;

/**
 * Can objects of this resource be in one of the namespaces? If the check `expects` certain objects, such as Service
 * `kube-system/kube-dns`, one of these objects must be there.
 */
function canBeIn(namespaces: readonly string[], subject: AnyResource, { expects }: AnyCheck): boolean {
  if (!subject.namespaced) return false;
  const expected = expects as readonly Ref[] | undefined;
  return !expected || expected.some(({ namespace }) => namespace && namespaces.includes(namespace));
}

/** Counts the checks by reason: `3 skipped by --skip; 2 belong to ...`. */
const countReasons = (notSelected: Plan['notSelected']): string =>
  [...groupBy(notSelected, ({ reason }) => reason)]
    .map(([reason, checks]) => `${checks.length} ${reason}`)
    .join('; ') || 'there are none';
