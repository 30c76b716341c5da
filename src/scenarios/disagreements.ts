import { formatRef } from '../resources/to-ref.ts';
import type { CheckResult } from '../results/result.ts';
import type { Scenario } from '../testing/define-scenario.ts';
import type { ClusterRun } from './run-checks.ts';

/** Says why a cluster is not healthy: one sentence for each check that fails or could not see everything. */
export const unhealthy = ({ results }: Pick<ClusterRun, 'results'>): readonly string[] =>
  results
    .filter(({ verdict }) => verdict !== 'pass' && verdict !== 'not-applicable')
    .map(result => `${result.check.id} is ${result.verdict}: ${firstReason(result) ?? 'no reason given'}`);

/** The first finding of a result, or else the first undecided object, gap or error. */
const firstReason = ({ findings, undecided, gaps, error }: CheckResult): string | undefined =>
  [
    ...findings.map(({ on, text }) => `${formatRef(on)}: ${text}`),
    ...undecided.map(({ reason, on }) => `${on.map(formatRef).join(', ')}: ${reason}`),
    ...gaps.map(({ detail }) => detail),
    ...(error ? [error.message] : []),
  ][0];

/** A finding of the run. `name` is the check, the object and the message: `node/not-ready Node lab-worker notReady`. */
interface NamedFinding {
  readonly id: string;
  readonly check: string;
  readonly on: string;
  readonly name: string;
  readonly text: string;
}

/** A finding that the scenario expects. `name` is the name of the finding in the run, if the run has this finding. */
interface ExpectedName {
  readonly name: string;
  readonly isFound: boolean;
  /** True if the first expected finding does not have to explain this finding. */
  readonly apart: boolean;
}

/**
 * Compares the findings of a run with the findings that a scenario expects, and returns the differences as sentences.
 * The run must also name the first expected finding as the cause of all others, except findings with `apart`.
 */
export function disagreements(
  scenario: Pick<Scenario, 'fails' | 'mayFail'>,
  cluster: string,
  run: Pick<ClusterRun, 'results' | 'causes'>,
): readonly string[] {
  const found = findingsOf(run);
  const expected = expectedFindings(scenario, cluster, found);
  const missing = expected.filter(({ isFound }) => !isFound);
  if (missing.length > 0)
    return [
      ...missing.map(({ name }) => `not found: ${name}`),
      ...found.map(({ name }) => `found: ${name}`),
      ...missing.flatMap(({ name }) => whyNotFailing(name, run)),
    ];
  const { mayFail = {} } = scenario;
  const isExpected = ({ name }: NamedFinding): boolean => expected.some(finding => finding.name === name);
  // A later version of kubefault may report the object of a plugin too. That must not break the scenario of the plugin.
  const ofPlugins = found.filter(finding => finding.check.includes(':') && isExpected(finding)).map(({ on }) => on);
  const isTolerated = ({ check, on }: NamedFinding): boolean =>
    check in mayFail || (!check.includes(':') && ofPlugins.includes(on));
  const unexpected = found.filter(finding => !isTolerated(finding) && !isExpected(finding));
  return [...unexpected.map(({ name, text }) => `unexpected: ${name}: ${text}`), ...wrongCauses(expected, found, run)];
}

/** The findings of all failing checks. */
const findingsOf = ({ results }: Pick<ClusterRun, 'results'>): readonly NamedFinding[] =>
  results
    .filter(({ verdict }) => verdict === 'fail')
    .flatMap(({ check, findings }) =>
      findings.map(({ id, on, message, text }) => ({
        id,
        check: check.id,
        on: formatRef(on),
        name: `${check.id} ${formatRef(on)} ${message}`,
        text,
      })),
    );

/** Finds each expected finding in the run, and returns its name there. No finding of the run counts twice. */
function expectedFindings(
  { fails }: Pick<Scenario, 'fails'>,
  cluster: string,
  found: readonly NamedFinding[],
): readonly ExpectedName[] {
  const left = new Set(found);
  return Object.entries(fails).flatMap(([check, findings]) =>
    findings.map(({ on, message, apart = false }) => {
      // In the cluster `lab`, `Node <worker>` is `Node lab-worker`.
      const object = on.replace(/<([^<>]+)>/, `${cluster}-$1`);
      // A scenario can accept several messages for one finding.
      const acceptedNames = [message].flat().map(each => `${check} ${object} ${each}`);
      const match = [...left].find(finding => acceptedNames.some(name => matches(finding.name, name)));
      if (match) left.delete(match);
      return { name: match?.name ?? acceptedNames.join(' or '), isFound: match !== undefined, apart };
    }),
  );
}

/** Compares names. `*` in the expected name stands for a generated part, as in `csr-*`. */
function matches(found: string, expected: string): boolean {
  const [start = '', end] = expected.split('*');
  return end === undefined ? found === expected : found.startsWith(start) && found.endsWith(end);
}

/** Says why the check of a missing finding does not fail. Empty if the check fails because of other findings. */
function whyNotFailing(missing: string, { results }: Pick<ClusterRun, 'results'>): readonly string[] {
  const result = results.find(({ check }) => missing.startsWith(`${check.id} `));
  if (!result || result.verdict === 'fail') return [];
  const [reason = `${result.check.id}: ${result.verdict}`] = unhealthy({ results: [result] });
  return [reason];
}

/** Tests that the first expected finding is the first cause, and that it explains the other expected findings. */
function wrongCauses(
  [root, ...others]: readonly ExpectedName[],
  found: readonly NamedFinding[],
  { causes }: Pick<ClusterRun, 'causes'>,
): readonly string[] {
  if (!root) return [];
  const nameOf = new Map(found.map(({ id, name }) => [id, name]));
  const [firstCause] = causes;
  const leading = nameOf.get(firstCause?.finding ?? '') ?? 'nothing';
  if (leading !== root.name) return [`expected the first cause ${root.name}, found ${leading}`];
  const explained = new Set(firstCause?.explains.map(({ finding }) => nameOf.get(finding)));
  return others
    .filter(({ name, apart }) => !apart && !explained.has(name))
    .map(({ name }) => `${root.name} does not explain ${name}`);
}
