import { isDocument } from '../documents/document.ts';
import { type DocumentAnswer, type DocumentRequest, DocumentTable } from '../evidence/document-table.ts';
import { EvidenceReader } from '../evidence/evidence-reader.ts';
import { type Collected, Table } from '../evidence/table.ts';
import { type AnyResource, CustomResourceDefinition, kindOf } from '../resources/index.ts';
import { Malformed } from '../resources/malformed.ts';
import type { CheckResult } from '../results/result.ts';
import { installedResources, membersOf } from '../runner/custom-kinds.ts';
import type { Examination } from '../runner/examination.ts';
import { rounds } from '../runner/examine.ts';
import { examineCheck } from '../runner/examiner.ts';
import { parseOptions } from '../runner/parse-options.ts';
import { enrichesOf, readsOf } from '../runner/plan.ts';
import { resultOf } from '../runner/report.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { defaultSettings, type Settings } from '../sdk/settings.ts';
import { collectFixture, fixtureNow, readFixture } from '../sources/fixture.ts';
import { customKindsIn, type RawObject } from '../sources/raw-object.ts';
import type { Contract } from './define-contract.ts';

/** The time limit of a check, milliseconds. Fixtures are small, so a check that takes longer hangs. */
const limit = 5_000;

/** Options and settings for one fixture. Undefined: the defaults. */
export interface Conditions {
  /** Written as in the configuration. */
  readonly options?: Readonly<Record<string, unknown>> | undefined;
  readonly settings?: Partial<Settings> | undefined;
}

export const conditionsOf = ({ options, settings }: Contract, fixture: string): Conditions => ({
  options: options?.[fixture],
  settings: settings?.[fixture],
});

/**
 * Functions that change the evidence of a fixture before the check reads it. The laws replace lists by gaps this way.
 */
export interface Tampering {
  readonly change?: (collected: Collected) => Collected;
  readonly answer?: (want: DocumentRequest, answered: DocumentAnswer) => DocumentAnswer;
}

/** What a check says about a fixture: everything that it reported, and the result that a report would show. */
export interface Judgement {
  readonly judged: Examination;
  readonly result: CheckResult;
}

/** Runs one check on a fixture. Options and graces count as in a real run. `tampering` changes the evidence first. */
export function judge(
  check: AnyCheck,
  objects: readonly RawObject[],
  conditions: Conditions = {},
  tampering: Tampering = {},
): Judgement {
  const judged = examine(check, objects, conditions, tampering);
  return { judged, result: resultOf({ id: 'contract', check }, judged, 'high') };
}

/** Runs one check on a fixture like `judge`, but returns no verdict. */
export function examine(
  check: AnyCheck,
  objects: readonly RawObject[],
  { options = {}, settings = {} }: Conditions = {},
  { change = collected => collected, answer = (_, answered) => answered }: Tampering = {},
): Examination {
  const keeps = new Set<string>(check.keeps);
  const decorating = enrichesOf(check).filter((evidence): evidence is AnyResource => !isDocument(evidence));
  const declared = [...new Map([...readsOf(check), ...decorating].map(resource => [resource.id, resource])).values()];
  const [families = [], resources = []] = [true, false].map(wanted =>
    declared.filter(({ family }) => Boolean(family) === wanted),
  );
  const plan = { families, resources, sheets: settings.customResources ?? [] };
  const definitions = collectOrGap(objects, CustomResourceDefinition, keeps);
  const installed = families.length > 0 ? installedResources(definitions, customKindsIn(objects), plan) : [];
  const tables = [...new Set([...resources, ...installed])].map(
    resource => new Table(change(collectOrGap(objects, resource, keeps))),
  );
  const members = [...membersOf(installed, definitions, plan)].map(
    ([id, { others, resources: some }]) => [id, { others: new Table(change(others)), resources: some }] as const,
  );
  const documents = new DocumentTable();
  const examineOptions = {
    settings: { ...defaultSettings, ...settings },
    options: parseOptions(check, options),
    timeout: limit,
    id: 'contract',
  };
  const reader = new EvidenceReader(tables, documents, new Map(members));
  let examination: Examination | undefined;
  // If the check asks for documents, the check goes on with these documents, as in a real run.
  for (let round = 0; ; round++) {
    if (round === rounds) documents.close();
    examination = examineCheck(check, reader, examineOptions, examination);
    if (examination.wants.length === 0) return examination;
    for (const want of examination.wants) documents.add(want, answer(want, readFixture(objects, want)));
  }
}

/** Lists the objects of one resource. If an object is malformed, the list becomes a gap, as with a real server. */
function collectOrGap(objects: readonly RawObject[], resource: AnyResource, keeps: ReadonlySet<string>): Collected {
  try {
    return collectFixture(objects, resource, keeps);
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    const now = Date.parse(fixtureNow);
    const gap = { of: resource.id, reason: 'malformed', detail: `a ${kindOf(resource)}: ${error.message}` } as const;
    return { resource, objects: [], gap, at: { from: now, to: now } };
  }
}
