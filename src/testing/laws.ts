import { ok } from 'node:assert/strict';
import type { AnyDocument } from '../documents/document.ts';
import { isCustomId } from '../resources/api-groups.ts';
import { type AnyResource, kindOf } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import { gapReasons } from '../results/gap.ts';
import type { CheckResult, Verdict } from '../results/result.ts';
import { documentsOf, readsOf, subjectsOf } from '../runner/plan.ts';
import { runInSandbox } from '../runner/sandbox.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { isOf, type RawObject } from '../sources/raw-object.ts';
import type { Contract, Expected, Proven } from './define-contract.ts';
import { conditionsOf, type Judgement, judge, type Tampering } from './judge.ts';
import { placePattern } from './place-pattern.ts';
import type { Path } from './spy.ts';
import { blind, mask, namespacesOf, nulled, pathsRead, pathWithoutIndexes, removed, unread } from './tamper.ts';

/**
 * A sentence that must be true for a check, and its test. The test throws an AssertionError if the sentence is wrong.
 */
export type Law = readonly [name: string, holds: () => void];

export type Fixtures = ReadonlyMap<string, readonly RawObject[]>;

/** The time limit of one law, milliseconds. A law can examine a fixture thousands of times. */
const lawLimit = 120_000;

/**
 * Returns the laws for one check. Built-in checks and checks of plugins have the same laws. Authors write only the
 * contract. `kubefault verify` calls each law, and any test framework can run each law as a test. With `isQuick`, each gap
 * is tried with one reason in turn, instead of all reasons.
 */
export function laws(checkWithContract: Proven, fixtures: Fixtures, { isQuick = false } = {}): readonly Law[] {
  const tested = new TestedCheck(checkWithContract, fixtures);
  const list: readonly Law[] = [
    [
      'every fixture is in the contract and every row of the contract has a fixture',
      () => assertFixturesMatchContract(tested),
    ],
    ...[...tested.verdicts].map(
      ([fixture, verdict]): Law => [
        `${fixture} is ${verdict}${verdict === 'fail' ? ' with exactly its findings' : ''}`,
        () => assertResultMatchesContract(tested, fixture, verdict),
      ],
    ),
    [
      'there is a fixture that passes and one that fails, and one that is not applicable if the check skips',
      () => assertFixtureForEachVerdict(tested),
    ],
    ['every message is reported in some fixture', () => assertEachMessageIsReported(tested)],
    ['every declared read is needed: without it some fixture has a gap', () => assertEachReadIsNeeded(tested)],
    ['a subject without its surroundings has a fixture', () => assertFixtureWithOnlySubjects(tested)],
    ['no two reports share object, message and key', () => assertReportsAreDistinct(tested)],
    ['no gap in the evidence makes a verdict better', () => assertGapsImproveNoVerdict(tested, isQuick)],
    ['a subject that could not be read is never ignored', () => assertUnreadSubjectsAreNoticed(tested)],
    ...tested.failing.map(
      (fixture): Law => [
        `no missing, null or masked value makes ${fixture} pass`,
        () => assertVerdictNeedsEachValue(tested, fixture),
      ],
    ),
    ['every row of healthyWithout is needed', () => assertEachHealthyWithoutIsNeeded(tested)],
  ];
  return withTimeLimit(list);
}

/**
 * Laws that are younger than kubefault 0.1.0. The built-in checks keep them too. For a check of a plugin, they are advice:
 * a new version of kubefault must not break the tests of a plugin.
 */
export function youngerLaws(checkWithContract: Proven, fixtures: Fixtures): readonly Law[] {
  const tested = new TestedCheck(checkWithContract, fixtures);
  return withTimeLimit([
    ['a finding stays if its supplementary evidence cannot be read', () => assertOnlyDecidingReadsLoseFindings(tested)],
  ]);
}

const withTimeLimit = (list: readonly Law[]): readonly Law[] =>
  list.map(([name, holds]) => [name, () => runInSandbox(lawLimit, holds)] as const);

/** A check with its contract and its fixtures. */
class TestedCheck {
  readonly check: AnyCheck;
  readonly contract: Contract;
  readonly fixtures: Fixtures;
  /** The verdict that each fixture must get. */
  readonly verdicts: ReadonlyMap<string, Verdict>;
  /** The names of the fixtures for which the check must fail. */
  readonly failing: readonly string[];
  /**
   * What `healthyWithout` of the contract lists: fields that a healthy object may lack, such as `Pod status`. Each has a
   * pattern that matches the paths of these fields.
   */
  readonly healthyWithout: readonly { readonly row: string; readonly pattern: RegExp }[];
  readonly #pathsGoodWithout = new Map<string, ReadonlySet<string>>();

  constructor(checkWithContract: Proven, fixtures: Fixtures) {
    this.check = checkWithContract.check;
    this.contract = checkWithContract.contract;
    this.fixtures = fixtures;
    this.verdicts = verdictsOf(checkWithContract);
    this.failing = Object.keys(this.contract.fail);
    this.healthyWithout = Object.keys(this.contract.healthyWithout ?? {}).map(row => ({
      row,
      pattern: placePattern(row),
    }));
  }

  objectsOf(fixture: string): readonly RawObject[] {
    return this.fixtures.get(fixture) ?? [];
  }

  /** Runs the check on a fixture. `tampering` changes the evidence first. */
  examineFixture(fixture: string, tampering: Tampering = {}): Judgement {
    return judge(this.check, this.objectsOf(fixture), conditionsOf(this.contract, fixture), tampering);
  }

  valuesRead(fixture: string): ReturnType<typeof pathsRead> {
    return pathsRead(this.check, this.objectsOf(fixture), conditionsOf(this.contract, fixture));
  }

  /**
   * The paths of values without which a failing fixture becomes pass or not-applicable. Removes each value that the
   * check reads, or sets the value to null, and runs the check again. The result is kept, because this takes long.
   */
  pathsGoodWithout(fixture: string): ReadonlySet<string> {
    const known = this.#pathsGoodWithout.get(fixture);
    if (known) return known;
    const fieldPaths = new Set<string>();
    const objects = this.objectsOf(fixture);
    for (const { object, path } of this.valuesRead(fixture)) {
      const fieldPath = fieldPathOf(object, path);
      for (const changed of [removed(object, path), nulled(object, path)]) {
        const changedObjects = objects.map(other => (other === object ? changed : other));
        const { verdict, error } = judge(this.check, changedObjects, conditionsOf(this.contract, fixture)).result;
        ok(!error, `${fixture} without ${fieldPath} throws: ${error?.message}`);
        if (isGood(verdict)) fieldPaths.add(fieldPath);
      }
    }
    this.#pathsGoodWithout.set(fixture, fieldPaths);
    return fieldPaths;
  }
}

function assertFixturesMatchContract({ fixtures, verdicts }: TestedCheck): void {
  assertNone([
    ...minus(fixtures.keys(), verdicts.keys()).map(name => `fixtures/${name}.yaml is not in the contract`),
    ...minus(verdicts.keys(), fixtures.keys()).map(name => `${name} has no file fixtures/${name}.yaml`),
  ]);
}

/** Compares the verdict, and for a failing fixture also all findings. */
function assertResultMatchesContract(tested: TestedCheck, fixture: string, verdict: Verdict): void {
  const { result } = tested.examineFixture(fixture);
  ok(result.verdict === verdict, `the verdict is ${result.verdict}: ${explain(result)}`);
  if (verdict !== 'fail') return;
  const expected = (tested.contract.fail as Record<string, readonly Expected<string>[]>)[fixture] ?? [];
  const found = result.findings.map(finding => ({
    ...finding,
    on: formatRef(finding.on),
    fix: finding.fix?.command ?? null,
    look: finding.look ?? null,
  }));
  const nameOf = ({ on, message }: Expected<string>): string => `${on} ${message}`;
  assertNone([
    ...minus(expected.map(nameOf), found.map(nameOf)).map(name => `not found: ${name}`),
    ...minus(found.map(nameOf), expected.map(nameOf)).map(name => `found, but not in the contract: ${name}`),
  ]);
  for (const finding of expected)
    for (const field of ['text', 'evidence', 'fix', 'look', 'advice'] as const) {
      const wanted = JSON.stringify(finding[field]);
      const actual = found
        .filter(other => nameOf(other) === nameOf(finding))
        .map(other => JSON.stringify(other[field]));
      ok(
        finding[field] === undefined || actual.includes(wanted),
        `no finding of ${finding.on} reads ${wanted}; found: ${actual.join(', ')}`,
      );
    }
}

function assertFixtureForEachVerdict({ check, contract, failing }: TestedCheck): void {
  ok(contract.pass.length > 0, 'no fixture passes');
  ok(failing.length > 0, 'no fixture fails');
  const skips = check.ignores !== undefined || /\bskip\(/.test(String(check.examine));
  // Objects in `expects` are examined even if they do not exist. So such a check may never be not-applicable.
  const hasExpectedObjects = (check.expects ?? []).length > 0;
  if (skips && !hasExpectedObjects)
    ok((contract.notApplicable ?? []).length > 0, 'the check skips and no fixture is not-applicable');
}

function assertEachMessageIsReported(tested: TestedCheck): void {
  const reported = [...tested.fixtures.keys()].flatMap(fixture => tested.examineFixture(fixture).judged.reported);
  const messages = new Set(reported.map(({ message }) => message));
  assertNone(
    minus(Object.keys(tested.check.messages), messages).map(message => `no fixture gets the message ${message}`),
  );
}

/** The documents without which a check cannot decide. A sample only shows further problems. */
const decidingDocumentsOf = (check: AnyCheck): readonly AnyDocument[] =>
  documentsOf(check).filter(({ isSample }) => !isSample);

/** Takes each declared resource and document away. At least one fixture must then have a gap. */
function assertEachReadIsNeeded(tested: TestedCheck): void {
  const fixtures = [...tested.verdicts.keys()];
  const assertNeeded = (id: string, tampering: Tampering): void =>
    ok(
      fixtures.some(fixture => tested.examineFixture(fixture, tampering).result.gaps.length > 0),
      `${id} is declared and no fixture needs it: an unused read requires an unused permission`,
    );
  for (const { id } of readsOf(tested.check)) assertNeeded(id, { change: blind(id, 'forbidden') });
  for (const { id } of decidingDocumentsOf(tested.check)) assertNeeded(id, { answer: unread(id, 'forbidden') });
}

/**
 * One fixture must have only subjects. If a check examines Services and also reads Pods, this fixture shows what the
 * check says about a Service while there are no Pods.
 */
function assertFixtureWithOnlySubjects({ check, fixtures }: TestedCheck): void {
  const subjects = new Set(subjectsOf(check).map(({ id }) => id));
  // Objects of kind Cluster have no apiVersion.
  const idOf = ({ kind, apiVersion }: RawObject): string => [apiVersion, kind].filter(Boolean).join('/');
  const hasFamily = subjectsOf(check).some(({ family }) => family);
  const isSubject = (id: string): boolean => subjects.has(id) || (hasFamily && isCustomId(id));
  ok(
    [...fixtures.values()].some(objects => objects.map(idOf).every(isSubject)),
    `no fixture contains only ${[...subjects].join(', ')}`,
  );
}

/** Two reports with the same object, message and key would become one finding. One of the problems would be lost. */
function assertReportsAreDistinct(tested: TestedCheck): void {
  for (const fixture of tested.fixtures.keys()) {
    const { reported } = tested.examineFixture(fixture).judged;
    // Several Pods can report the same problem of their Node. Equal texts lose nothing.
    const subjects = subjectsOf(tested.check).map(kindOf);
    const byText = new Map(
      reported.map((found, i) => [
        subjects.includes(found.on.kind) ? i : `${formatRef(found.on)} ${found.key} ${found.text}`,
        found,
      ]),
    );
    const names = [...byText.values()].map(({ on, message, key }) => `${formatRef(on)} ${message} ${key ?? ''}`);
    assertNone(minus(names, new Set(names)).map(name => `${fixture}: reported more than once: ${name}`));
  }
}

/** Takes each resource and document away, for each possible reason. The verdict must stay or become inconclusive. */
function assertGapsImproveNoVerdict(tested: TestedCheck, isQuick: boolean): void {
  for (const [i, [fixture, verdict]] of [...tested.verdicts].entries())
    for (const reason of gapReasons.filter((_, j) => !isQuick || j === i % gapReasons.length)) {
      const namespaces = [undefined, ...namespacesOf(tested.objectsOf(fixture))];
      const tamperings: readonly (readonly [id: string, Tampering])[] = [
        ...readsOf(tested.check).flatMap(({ id }) =>
          namespaces.map(namespace => [id, { change: blind(id, reason, namespace) }] as const),
        ),
        ...decidingDocumentsOf(tested.check).map(({ id }) => [id, { answer: unread(id, reason) }] as const),
      ];
      for (const [id, tampering] of tamperings) {
        const { result } = tested.examineFixture(fixture, tampering);
        ok(
          result.verdict === verdict || result.verdict === 'inconclusive',
          `${fixture} is ${verdict}, and ${result.verdict} when ${id} is ${reason}`,
        );
      }
    }
}

/**
 * A check can lose a finding if it cannot see a resource. That is right only if the content of the resource changes the
 * verdict or the findings of some fixture. Otherwise the resource only decorates findings.
 */
function assertOnlyDecidingReadsLoseFindings(tested: TestedCheck): void {
  const subjects = new Set(subjectsOf(tested.check).map(({ id }) => id));
  const objectsWithFindings = (fixture: string, tampering?: Tampering): readonly string[] =>
    tested.examineFixture(fixture, tampering).result.findings.map(({ on }) => formatRef(on));
  for (const resource of readsOf(tested.check).filter(({ id }) => !subjects.has(id))) {
    const lost = tested.failing.flatMap(fixture => {
      const kept = objectsWithFindings(fixture, { change: blind(resource.id, 'forbidden') });
      return objectsWithFindings(fixture)
        .filter(on => !kept.includes(on))
        .map(on => `${on} in ${fixture}`);
    });
    ok(
      lost.length === 0 || canChangeOutcome(resource, tested),
      `${resource.id} decides no fixture, and without it these are not found: ${lost.join(', ')}. Read it in \`related\` or \`instead\` of the report, or add the fixture that it decides`,
    );
  }
}

/**
 * Can the objects of a resource change the verdict or the findings of any fixture? Tries each fixture with the objects
 * of every other fixture, and with no objects of this resource.
 */
function canChangeOutcome(resource: AnyResource, { check, contract, fixtures }: TestedCheck): boolean {
  const alternatives = [[], ...fixtures.values()].map(objects => objects.filter(object => isOf(resource, object)));
  return [...fixtures].some(([fixture, objects]) => {
    const outcomeWith = (some: readonly RawObject[]): string => {
      const { verdict, findings } = judge(check, some, conditionsOf(contract, fixture)).result;
      const names = findings.map(({ on, key, state }) => `${formatRef(on)} ${key} ${state}`);
      return [verdict, ...names.toSorted()].join('\n');
    };
    const others = objects.filter(object => !isOf(resource, object));
    const outcome = outcomeWith(objects);
    return alternatives.some(alternative => outcomeWith([...others, ...alternative]) !== outcome);
  });
}

/** Takes the list of each subject away. The verdict must then be inconclusive, or fail because of other subjects. */
function assertUnreadSubjectsAreNoticed(tested: TestedCheck): void {
  for (const fixture of tested.verdicts.keys())
    for (const { id } of subjectsOf(tested.check)) {
      const { verdict } = tested.examineFixture(fixture, { change: blind(id, 'forbidden') }).result;
      ok(verdict === 'inconclusive' || verdict === 'fail', `${fixture} is ${verdict} when ${id} is forbidden`);
    }
}

/**
 * If a value is missing, a failing fixture must not become good, unless `healthyWithout` names the value. If a value is
 * masked, a failing fixture must never become good.
 */
function assertVerdictNeedsEachValue(tested: TestedCheck, fixture: string): void {
  const unlisted = [...tested.pathsGoodWithout(fixture)].filter(
    fieldPath => !tested.healthyWithout.some(({ pattern }) => pattern.test(fieldPath)),
  );
  ok(
    unlisted.length === 0,
    `${fixture} no longer fails without these fields; if the cluster is healthy then, say why under healthyWithout: ${unlisted.join(', ')}`,
  );
  for (const { object, path } of tested.valuesRead(fixture)) {
    // A document has no masked parts: the check sees the whole document or nothing.
    if (object.kind === 'Document') continue;
    const { verdict, error } = tested.examineFixture(fixture, {
      change: mask(object, path, tested.check.keeps),
    }).result;
    const fieldPath = fieldPathOf(object, path);
    ok(!isGood(verdict), `${fixture} is ${verdict} when ${fieldPath} is masked`);
    ok(!error, `${fixture} with ${fieldPath} masked throws: ${error?.message}`);
  }
}

function assertEachHealthyWithoutIsNeeded(tested: TestedCheck): void {
  const fieldPaths = tested.failing.flatMap(fixture => [...tested.pathsGoodWithout(fixture)]);
  const idle = tested.healthyWithout.filter(({ pattern }) => !fieldPaths.some(fieldPath => pattern.test(fieldPath)));
  assertNone(idle.map(({ row }) => `no failing fixture stops failing without ${row}`));
}

/** The verdict that each fixture of a contract must get. */
export function verdictsOf({ contract }: Proven): ReadonlyMap<string, Verdict> {
  const rows = (names: readonly string[], verdict: Verdict): (readonly [string, Verdict])[] =>
    names.map(name => [name, verdict] as const);
  return new Map([
    ...rows(contract.pass, 'pass'),
    ...rows(Object.keys(contract.fail), 'fail'),
    ...rows(contract.notApplicable ?? [], 'not-applicable'),
    ...rows(contract.inconclusive ?? [], 'inconclusive'),
  ]);
}

const assertNone = (problems: readonly string[]): void => ok(problems.length === 0, problems.join('\n'));

/** Removes `others` from `names`. A name that occurs twice in `names` and once in `others` stays once. */
function minus(names: Iterable<string>, others: Iterable<string>): readonly string[] {
  const rest = [...names];
  for (const other of others) if (rest.includes(other)) rest.splice(rest.indexOf(other), 1);
  return rest;
}

/** The path of a value, as `healthyWithout` names paths: `Pod spec.volumes[].name`. */
const fieldPathOf = (object: RawObject, path: Path): string => `${String(object.kind)} ${pathWithoutIndexes(path)}`;

const isGood = (verdict: Verdict): boolean => verdict === 'pass' || verdict === 'not-applicable';

/** The reasons of a verdict as JSON, for the message of an AssertionError. */
const explain = ({ findings, gaps, undecided, error }: CheckResult): string =>
  JSON.stringify({
    findings: findings.map(({ on, text, state }) => `${formatRef(on)}: ${text} (${state})`),
    gaps,
    undecided,
    error: error?.message,
  });
