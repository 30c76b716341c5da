import { groupBy } from '../group-by.ts';
import type { FoundScenario } from './find-scenarios.ts';
import type { FinishedScenario } from './run-scenarios.ts';

/** How often a scenario ran on one version of Kubernetes: `well: 2, of: 3` means that one run of three failed. */
interface Counted {
  /** The number of successful runs. */
  readonly well: number;
  readonly of: number;
}

/** The results of a scenario. If the digest of the scenario changes, they are no longer valid. */
interface Proof {
  readonly digest: string;
  /** The results by version of Kubernetes. */
  readonly on: Readonly<Record<string, Counted>>;
  /** The printed commands that repaired the cluster in the last successful run. Absent: the step `repair` did. */
  readonly commands?: readonly string[];
}

/** Proofs by name of the scenario. */
export type Proofs = Readonly<Record<string, Proof>>;

/** Shows for each check and each version of Kubernetes whether scenarios have proven the check. */
export interface Matrix {
  /** Versions, the newest first. */
  readonly kubernetes: readonly string[];
  readonly checks: readonly MatrixRow[];
  readonly scenarios: Proofs;
}

interface MatrixRow {
  readonly check: string;
  readonly scenarios: readonly string[];
  /** The sum over all scenarios of the check, by version. */
  readonly proven: Readonly<Record<string, Counted>>;
  /** The reason why there is no scenario. */
  readonly reason?: string;
}

/** Adds the results of new runs to earlier proofs. If a scenario has changed, its earlier proof is dropped. */
export function addUp(
  scenarios: readonly Pick<FoundScenario, 'name' | 'digest'>[],
  newRuns: readonly Pick<FinishedScenario, 'scenario' | 'kubernetes' | 'failed' | 'commands'>[],
  earlierProofs: Proofs = {},
): Proofs {
  const proofs = scenarios.map(({ name, digest }) => {
    const earlier = earlierProofs[name];
    const counts: Record<string, Counted> = earlier?.digest === digest ? { ...earlier.on } : {};
    let commands = earlier?.digest === digest ? earlier.commands : undefined;
    for (const { kubernetes, failed, commands: printed } of newRuns.filter(({ scenario }) => scenario === name)) {
      if (!failed) commands = printed;
      const { well, of } = counts[kubernetes] ?? { well: 0, of: 0 };
      counts[kubernetes] = { well: failed ? well : well + 1, of: of + 1 };
    }
    return [name, { digest, on: counts, ...(commands?.length ? { commands } : {}) }] as const;
  });
  return Object.fromEntries(proofs.filter(([, { on }]) => Object.keys(on).length > 0));
}

/** Sums up the proofs of each check. `reasons` has the reasons why checks have no scenario, by id of the check. */
export function matrixOf(
  scenarios: readonly FoundScenario[],
  proofs: Proofs,
  reasons: Readonly<Record<string, string>> = {},
): Matrix {
  const versions = new Set(Object.values(proofs).flatMap(({ on }) => Object.keys(on)));
  const kubernetes = [...versions].toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }));
  const namesByCheck = groupBy(
    scenarios.flatMap(({ name, scenario }) => Object.keys(scenario.fails).map(check => ({ check, name }))),
    ({ check }) => check,
  );
  const provenChecks = [...namesByCheck].map(([check, itsScenarios]) => {
    const names = itsScenarios.map(({ name }) => name);
    const proven = kubernetes.flatMap(version => {
      const counts = names.flatMap(name => proofs[name]?.on[version] ?? []);
      if (counts.length === 0) return [];
      return [[version, { well: total(counts, 'well'), of: total(counts, 'of') }] as const];
    });
    return { check, scenarios: names, proven: Object.fromEntries(proven) };
  });
  const otherChecks = Object.entries(reasons)
    .filter(([check]) => !namesByCheck.has(check))
    .map(([check, reason]) => ({ check, scenarios: [], proven: {}, reason }));
  const checks = [...provenChecks, ...otherChecks].toSorted((a, b) => (a.check < b.check ? -1 : 1));
  return { kubernetes, checks, scenarios: proofs };
}

const total = (counts: readonly Counted[], field: keyof Counted): number =>
  counts.reduce((sum, count) => sum + count[field], 0);

export function printMatrix({ kubernetes, checks, scenarios }: Matrix): string {
  const proofs = Object.values(scenarios);
  const marked = (name: string): string => (scenarios[name]?.commands ? `**${name}**` : name);
  const cell = (row: MatrixRow, version: string): string => {
    const proven = row.proven[version];
    return proven ? `${proven.well === proven.of ? '✔' : '✘'} ${proven.well}/${proven.of}` : '–';
  };
  return [
    `${proofs.filter(({ commands }) => commands).length} of ${proofs.length} scenarios recover by the printed command. Their names are bold. The others use their own step.`,
    '',
    `| check | ${kubernetes.join(' | ')} | scenarios |`,
    `| --- | ${kubernetes.map(() => '---').join(' | ')} | --- |`,
    ...checks.map(
      row =>
        `| ${row.check} | ${kubernetes.map(version => cell(row, version)).join(' | ')} | ${row.reason ?? row.scenarios.map(marked).join(', ')} |`,
    ),
    '',
  ].join('\n');
}
