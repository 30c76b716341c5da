import { groupBy } from '../group-by.ts';
import { verdicts } from '../results/result.ts';
import { casesOf } from './cases.ts';
import { causeTrees, totalsOf } from './cause-trees.ts';
import type { Reporter } from './reporter.ts';
import { clean } from './untrusted.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';

type MetricLabels = Readonly<Record<string, string>>;

type Sample = readonly [labels: MetricLabels, value: number];

/** A metric with its description. `samplesOf` gives its values for one run. */
interface Metric {
  readonly name: string;
  readonly help: string;
  readonly samplesOf: (run: WholeRun) => readonly Sample[];
}

/** The statuses of a check, as `Case` describes them. `fails` and `blind` block the run. */
const statuses = ['fails', 'blind', 'noted', 'passes', 'skipped'] as const;
const secondsSinceEpoch = (time: string): number => Date.parse(time) / 1000;

/** All metrics. No label names an object, because a cluster can have any number of objects. */
const metrics: readonly Metric[] = [
  {
    name: 'kubefault_run_info',
    help: 'Which checks examined the cluster; always 1.',
    samplesOf: ({ start }) => start.bundle.map(({ plugin, version, digest }) => [{ plugin, version, digest }, 1]),
  },
  {
    name: 'kubefault_run_blocks',
    help: '1 if the run must stop a pipeline: a finding blocks, or the run could not tell.',
    samplesOf: ({ end }) => [[{}, end.exit === 0 ? 0 : 1]],
  },
  {
    name: 'kubefault_run_exit_code',
    help: '0 nothing blocks, 1 a finding blocks, 3 could not tell, above 128 a signal.',
    samplesOf: ({ end }) => [[{}, end.exit]],
  },
  {
    name: 'kubefault_run_end_timestamp_seconds',
    help: 'When the run ended, seconds since the epoch.',
    samplesOf: ({ end }) => [[{}, secondsSinceEpoch(end.ended)]],
  },
  {
    name: 'kubefault_run_duration_seconds',
    help: 'How long the run took, waiting included.',
    samplesOf: ({ start, end }) => [[{}, (Date.parse(end.ended) - Date.parse(start.started)) / 1000]],
  },
  {
    name: 'kubefault_run_causes',
    help: 'Findings that no other finding explains.',
    samplesOf: run => [[{}, totalsOf(causeTrees(run)).causes]],
  },
  {
    name: 'kubefault_checks',
    help: 'Checks of each verdict.',
    samplesOf: ({ end }) => verdicts.map(verdict => [{ verdict }, end.verdicts[verdict]]),
  },
  {
    name: 'kubefault_check_status',
    help: '1 for the status that a check has, 0 for the others; fails and blind block.',
    samplesOf: run =>
      casesOf(run).flatMap(({ id, layer, status: actual }) =>
        statuses.map(status => [{ check: id, layer, status }, status === actual ? 1 : 0] as const),
      ),
  },
  {
    name: 'kubefault_check_findings',
    help: 'Findings of a check, by severity; waived findings are counted separately.',
    samplesOf: ({ checks }) =>
      checks.flatMap(({ result: { check, findings } }) => {
        const labels = findings.map(({ severity, waiver }) => ({
          check: check.id,
          severity,
          waived: String(waiver !== undefined),
        }));
        const groups = groupBy(labels, ({ severity, waived }) => `${severity} ${waived}`);
        return [...groups.values()].flatMap(group => (group[0] ? [[group[0], group.length] as const] : []));
      }),
  },
  {
    name: 'kubefault_check_duration_seconds',
    help: 'How long a check took to examine the evidence.',
    samplesOf: ({ checks }) => checks.map(({ result, took }) => [{ check: result.check.id }, Math.round(took) / 1000]),
  },
  {
    name: 'kubefault_resource_gaps',
    help: 'Reasons why a resource was not read completely.',
    samplesOf: ({ reads }) => reads.map(({ resource, gaps }) => [{ resource }, gaps.length]),
  },
];

/**
 * Metrics for Prometheus. The samples have no timestamps, because the textfile collector of the node exporter refuses
 * timestamps.
 */
export const openmetrics: Reporter = async function* (events) {
  const runs = await wholeRuns(events);
  for (const { name, help, samplesOf } of metrics) {
    yield `# HELP ${name} ${help}\n# TYPE ${name} gauge\n`;
    for (const run of runs)
      for (const [labels, value] of samplesOf(run))
        yield `${name}{${formatMetricLabels({ cluster: run.start.cluster, ...labels })}} ${value}\n`;
  }
  yield '# EOF\n';
};

const formatMetricLabels = (labels: MetricLabels): string =>
  Object.entries(labels)
    .map(([name, value]) => `${name}="${escape(value)}"`)
    .join(',');

const escape = (text: string): string =>
  clean(text).replaceAll('\\', '\\\\').replaceAll('"', '\\"').replace(/\r?\n/g, '\\n');
