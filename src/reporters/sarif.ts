import { failure } from '../errors.ts';
import { formatRef } from '../resources/to-ref.ts';
import { blockReasonOfFinding, urgencyOf } from '../results/gate.ts';
import { layerOf } from '../results/layer.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { type Severity, severities } from '../results/severity.ts';
import { isIncomplete } from '../results/verdict.ts';
import type { Waived } from '../results/waiver.ts';
import { repository } from '../version.ts';
import { blocksWithoutFinding, type Case, casesOf } from './cases.ts';
import { causeTrees, totalsOf } from './cause-trees.ts';
import { encode, fingerprintOf, pathOfCheck, pathOfObject } from './location-of.ts';
import { remedyTexts } from './remedy-lines.ts';
import type { Reporter } from './reporter.ts';
import { clean, oneLine, printedJson } from './untrusted.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';
import { textsOf, waiverText } from './wording.ts';

/** GitHub shows at most 5000 results of a run, and drops any of the others. */
const maxResults = 5000;
/** GitHub refuses a file with more runs. */
const maxRuns = 20;
/** Characters. GitHub refuses longer descriptions. */
const longestDescription = 1024;

/** `github` leaves out passed checks and waived findings. `full` has everything. */
type SarifProfile = 'github' | 'full';
type Level = 'error' | 'warning' | 'note';
type Json = Readonly<Record<string, unknown>>;

/**
 * SARIF 2.1.0 for the code scanning of GitHub. Passed checks and waived findings are left out, because GitHub makes an
 * alert of every result, and ignores suppressions.
 */
export const sarif: Reporter = async function* (events) {
  const runs = await wholeRuns(events);
  if (runs.length > maxRuns) throw failure('ERR_SARIF_CLUSTERS', { count: runs.length, most: maxRuns });
  yield* log(runs, 'github');
};

/** SARIF 2.1.0 with all checks and findings, including passed checks and waived findings. */
export const fullSarif: Reporter = async function* (events) {
  yield* log(await wholeRuns(events), 'full');
};

/** Writes the whole file. */
function* log(runs: readonly WholeRun[], profile: SarifProfile): Generator<string> {
  const document = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: runs.map(run => runOf(run, profile)),
  };
  yield printedJson(document);
}

/** The results of one cluster. SARIF calls them a run. */
function runOf(run: WholeRun, profile: SarifProfile): Json {
  const { start, end } = run;
  const { tool, ruleOf } = toolOf(run);
  const cases = casesOf(run);
  const ranked = cases.flatMap(testCase => resultsOf(testCase, run, profile)).toSorted((a, b) => a.rank - b.rank);
  const shown = ranked.slice(0, maxResults).map(({ check, result }) => ({ ...ruleOf(check), ...result }));
  const leftOut = ranked.length - shown.length;
  const unsuccessful = cases.filter(({ status, result }) => status === 'blind' || result?.verdict === 'error');
  return {
    tool,
    automationDetails: {
      id: `kubefault/${encode(start.cluster)}/${start.started}`,
      description: { text: `${oneLine(start.target)}` },
    },
    invocations: [
      {
        executionSuccessful: !end.interrupted && unsuccessful.length === 0,
        exitCode: end.exit,
        startTimeUtc: start.started,
        endTimeUtc: end.ended,
        toolExecutionNotifications: [
          ...unsuccessful.map(({ id, lines }) =>
            notification('error', lines.join('\n'), id === 'run' ? undefined : id),
          ),
          ...(leftOut > 0 ? [notification('warning', `${leftOut} results with the lowest severity were omitted`)] : []),
        ],
        toolConfigurationNotifications: start.notes.map(note => notification('note', note)),
      },
    ],
    columnKind: 'utf16CodeUnits',
    results: shown,
    properties: totalsOf(causeTrees(run)),
  };
}

/** A message about the run itself, or about a check that could not tell. */
const notification = (level: Level, text: string, check?: string): Json => ({
  level,
  message: { text: message(text) },
  ...(check && { associatedRule: { id: check } }),
});

/** The plugin of a check: `acme` for `acme:storage/x`, `kubefault` for a built-in check. */
const pluginOf = (check: string): string => (check.includes(':') ? check.slice(0, check.indexOf(':')) : 'kubefault');

/**
 * Describes the checks of a run as rules. Built-in checks are rules of the driver, and checks of plugins are rules of
 * extensions. `ruleOf` returns the fields by which a result refers to the rule of its check.
 */
function toolOf({ start, checks }: WholeRun): { readonly tool: Json; readonly ruleOf: (check: string) => Json } {
  const allChecks = checks.map(({ result }) => result.check);
  const checksOf = (plugin: string): readonly CheckResult['check'][] =>
    allChecks.filter(({ id }) => pluginOf(id) === plugin);
  const component = (name: string): Json => {
    const version = start.bundle.find(({ plugin }) => plugin === name)?.version;
    return {
      name,
      ...(version !== undefined && { semanticVersion: version, version }),
      rules: checksOf(name).map(describeRule),
    };
  };
  const extensions = start.bundle.map(({ plugin }) => plugin).filter(name => name !== 'kubefault');
  const indexes = new Map(
    ['kubefault', ...extensions].flatMap(name => checksOf(name).map(({ id }, index) => [id, index] as const)),
  );
  return {
    tool: {
      driver: {
        fullName: 'kubefault: tests for the ways Kubernetes clusters fail',
        ...(repository && { informationUri: repository }),
        ...component('kubefault'),
      },
      ...(extensions.length > 0 && { extensions: extensions.map(component) }),
    },
    ruleOf: check => {
      const index = indexes.get(check);
      // A message of the run itself has no rule.
      if (index === undefined) return { ruleId: check };
      const plugin = pluginOf(check);
      if (plugin === 'kubefault') return { ruleId: check, ruleIndex: index };
      return { ruleId: check, rule: { index, toolComponent: { name: plugin, index: extensions.indexOf(plugin) } } };
    },
  };
}

function describeRule({ id, title, version, severity, reference, guide }: CheckResult['check']): Json {
  const help = guide
    ? `${guide.breaks}\n\n## Repair\n\n${guide.repair}\n\n## When to waive\n\n${guide.waive}`
    : `${title}. See ${reference}`;
  return {
    id,
    // `service/no-endpoints` becomes `ServiceNoEndpoints`.
    name: id.replace(/(^|[^A-Za-z0-9]+)(.)/g, (_, _between, letter: string) => letter.toUpperCase()),
    shortDescription: { text: title },
    fullDescription: { text: (guide?.breaks ?? title).slice(0, longestDescription) },
    help: { text: help, markdown: help },
    helpUri: reference,
    defaultConfiguration: { level: levelOf(severity) },
    properties: {
      tags: ['kubernetes', layerOf(id)],
      precision: 'high',
      'problem.severity': severity === 'low' ? 'recommendation' : levelOf(severity) === 'error' ? 'error' : 'warning',
      checkVersion: version,
    },
  };
}

function levelOf(severity: Severity): Level {
  if (severity === 'critical' || severity === 'high') return 'error';
  return severity === 'medium' ? 'warning' : 'note';
}

/** A result with its position in the file. */
interface RankedResult {
  readonly check: string;
  /** Results with a low rank come first. If there are too many results, those with the highest rank are left out. */
  readonly rank: number;
  readonly result: Json;
}

/** The rank of results that neither block nor have a finding. */
const lastRank = 2 * severities.length + 1;

/** The results of a case: its findings, then possibly a result about the check as a whole. */
function resultsOf(testCase: Case, run: WholeRun, profile: SarifProfile): readonly RankedResult[] {
  const { failOn, failOnNew } = run.start;
  const { id: check, result } = testCase;
  const findings = (result?.findings ?? []).filter(({ waiver }) => profile === 'full' || !waiver);
  const results = findings.map(
    (finding): RankedResult => ({
      check,
      rank: urgencyOf(finding, failOn, failOnNew),
      result: resultOfFinding(check, finding, run, profile),
    }),
  );
  const ofCheck = summaryOf(testCase, profile, findings.length > 0);
  if (!ofCheck) return results;
  return [...results, { check, rank: ofCheck.rank, result: resultOfCheck(check, ofCheck, run, profile) }];
}

/** What to say about a check as a whole. */
interface Summary {
  /** A field of a SARIF result. */
  readonly kind: 'open' | 'pass' | 'notApplicable';
  readonly text: string;
  readonly rank: number;
}

/**
 * What to say about a check as a whole. Undefined: the findings say everything, or the profile leaves the check out.
 */
function summaryOf(testCase: Case, profile: SarifProfile, hasFindings: boolean): Summary | undefined {
  const { id: check, status, lines, reason, result } = testCase;
  if (blocksWithoutFinding(testCase)) {
    // A gap can hide the worst finding of the check.
    const rank = result ? severities.indexOf(result.check.severity) : 0;
    return { kind: 'open', text: `${check} could not be decided: ${lines.join('\n')}`, rank };
  }
  if (profile === 'github') return undefined;
  if (result && isIncomplete(result))
    return { kind: 'open', text: `${check} did not see everything: ${gapTextOf(result)}`, rank: lastRank };
  if (hasFindings) return undefined;
  if (status === 'passes' && result)
    return { kind: 'pass', text: `${result.check.title}: ${result.examined} examined`, rank: lastRank };
  return status === 'skipped' ? { kind: 'notApplicable', text: reason, rank: lastRank } : undefined;
}

/** What the check did not see or decide, one line each. */
const gapTextOf = ({ error, gaps, undecided, waiver }: CheckResult): string =>
  textsOf([
    error?.message,
    ...new Set(gaps.map(({ detail }) => detail)),
    ...undecided.map(({ reason }) => reason),
    waiver && waiverText(waiver),
  ]).join('\n');

function resultOfCheck(check: string, { kind, text }: Summary, { start }: WholeRun, profile: SarifProfile): Json {
  const { cluster } = start;
  return {
    kind,
    level: 'none',
    message: { text: message(text) },
    locations: [location(pathOfCheck(cluster, check), { name: check, fullyQualifiedName: `${cluster}/${check}` })],
    partialFingerprints: fingerprints(fingerprintOf(cluster, check)),
    ...(profile === 'full' && { suppressions: [] }),
  };
}

function resultOfFinding(check: string, finding: Finding, run: WholeRun, profile: SarifProfile): Json {
  const { cluster, failOn, failOnNew } = run.start;
  const { on, text, severity, state, evidence, instances, count, novelty, waiver } = finding;
  const blocks = blockReasonOfFinding(finding, failOn, failOnNew) !== undefined;
  // A finding that does not block is a note, even if it is severe.
  const levelIfSettled = blocks ? levelOf(severity) : 'note';
  const name = formatRef(on);
  return {
    kind: state === 'settled' ? 'fail' : 'open',
    level: state === 'settled' ? levelIfSettled : 'none',
    message: { text: message(textsOf([`${name}: ${text}`, ...evidence, ...remedyTexts(finding)]).join('\n')) },
    locations: [location(pathOfObject(cluster, on), { name: on.name, fullyQualifiedName: `${cluster}/${name}` })],
    partialFingerprints: fingerprints(fingerprintOf(cluster, check, finding)),
    ...(count > 1 && { occurrenceCount: count }),
    properties: { severity, objects: instances.map(formatRef).map(oneLine), blocks },
    ...(profile === 'full' && novelty && { baselineState: novelty === 'new' ? 'new' : 'unchanged' }),
    ...(profile === 'full' && { suppressions: waiver ? [suppression(waiver)] : [] }),
  };
}

/**
 * A waiver in the words of SARIF. If one result of a run has the field `suppressions`, all results must have the
 * field.
 * https://docs.oasis-open.org/sarif/sarif/v2.1.0/ 3.27.23
 */
const suppression = ({ reason, owner, until }: Waived): Json => ({
  kind: 'external',
  status: 'accepted',
  justification: message(reason),
  properties: { owner: oneLine(owner), until },
});

/** A location for a result. The region has no meaning, but GitHub refuses the whole file if a result has no region. */
const location = (uri: string, logical: { readonly name: string; readonly fullyQualifiedName: string }): Json => ({
  physicalLocation: { artifactLocation: { uri }, region: { startLine: 1, startColumn: 1, endLine: 1, endColumn: 2 } },
  logicalLocations: [
    { name: oneLine(logical.name), fullyQualifiedName: oneLine(logical.fullyQualifiedName), kind: 'resource' },
  ],
});

/** The fields that identify a result in every run. GitHub reads only `primaryLocationLineHash`. */
const fingerprints = (fingerprint: string): Json => ({
  primaryLocationLineHash: `${fingerprint}:1`,
  'kubefault/v1': fingerprint,
});

/**
 * Makes a text valid as a message. SARIF allows no empty message, and a viewer would show `[text](address)` as a link.
 * https://docs.oasis-open.org/sarif/sarif/v2.1.0/ 3.11.6
 */
const message = (text: string): string => clean(text).replaceAll('](', '] (').trim() || '(no text)';
