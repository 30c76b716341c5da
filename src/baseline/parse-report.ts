import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { failure, reasonOf } from '../errors.ts';
import { readDocuments } from '../files/read-documents.ts';
import { packageRoot } from '../package-root.ts';
import { gateRun, worstExit } from '../results/gate.ts';
import type { Report } from '../results/report.ts';
import { type Baseline, baselineOf } from './baseline.ts';

/**
 * Parses the JSON report of one cluster for a comparison. `name` is the name of the file, for errors.
 *
 * @throws KubefaultError if the text is not a report, or if the run was interrupted.
 */
export function parseReport(text: string, name: string): Report {
  const content = parse(text, name);
  if (schemaOf(content) === 'urn:kubefault:baseline:1')
    throw refused(name, 'expected a report, found a baseline, which has no texts');
  return validateWholeRun('report', content, name);
}

/**
 * Parses the JSON reports of one or more clusters, to show them in another format. A run may be interrupted.
 *
 * @throws KubefaultError if the text is not a report, or if the results of a run do not fit its exit code.
 */
export function parseReports(text: string, name: string): readonly Report[] {
  const content = parse(text, name);
  const { reports } = content as { readonly reports?: unknown };
  if (schemaOf(content) !== 'urn:kubefault:reports:1') return [validateWithExitCode(content, name)];
  if (!Array.isArray(reports) || reports.length === 0)
    throw refused(name, 'the file is damaged: it contains no reports');
  return reports.map((report, i) => validateWithExitCode(report, `${name} (report ${i + 1} of ${reports.length})`));
}

/** Validates a report. The exit code of the report must not be better than its results. */
function validateWithExitCode(content: unknown, name: string): Report {
  const report = validate('report', content, name);
  const { checks, failOn, failOnNew: onlyNew, exit } = report;
  const exitOfResults = gateRun(checks, { failOn, onlyNew, absent: report.absent ?? [] }).exit;
  if (exitOfResults !== 0 && worstExit([exit, exitOfResults]) !== exit)
    throw refused(
      name,
      `the report is inconsistent: its exit code is ${exit}, but its results give exit code ${exitOfResults}`,
    );
  return report;
}

/**
 * Parses a baseline. A report is a baseline too.
 *
 * @throws KubefaultError if the text is neither of both, or if no check could pass or fail.
 */
export function parseBaseline(text: string, name: string): Baseline {
  const content = parse(text, name);
  const baseline =
    schemaOf(content) === 'urn:kubefault:baseline:1'
      ? validateWholeRun('baseline', content, name)
      : baselineOf(validateWholeRun('report', content, name));
  if (!baseline.checks.some(({ verdict }) => verdict === 'pass' || verdict === 'fail'))
    throw refused(name, 'no check in the report passed or failed, so the report says nothing about the cluster');
  return baseline;
}

interface Formats {
  readonly report: Report;
  readonly baseline: Baseline;
}

/** Parses JSON. If the text also has other lines, such as progress after `2>&1`, finds the report between them. */
function parse(text: string, name: string): unknown {
  if (text.trim() === '') throw refused(name, 'the file is empty');
  try {
    return JSON.parse(text);
  } catch (error) {
    const [report, ...others] = reportsIn(text);
    if (report !== undefined && others.length === 0) return report;
    throw refused(name, `the file is not valid JSON: ${reasonOf(error)}`);
  }
}

/** The JSON objects with a schema between other text. */
function reportsIn(text: string): readonly unknown[] {
  try {
    return readDocuments(Buffer.from(text)).documents.filter(value => schemaOf(value) !== undefined);
  } catch {
    return [];
  }
}

const schemaOf = (content: unknown): unknown => (content as { readonly $schema?: unknown } | null)?.$schema;

/** Validates a report or baseline. The run of the report must not be interrupted or broken. */
function validateWholeRun<Format extends keyof Formats>(
  format: Format,
  content: unknown,
  name: string,
): Formats[Format] {
  const valid = validate(format, content, name);
  // All other exit codes mean that the run ended before its time.
  if ('exit' in valid && ![0, 1, 3].includes(valid.exit))
    throw refused(
      name,
      `the run exited with code ${valid.exit}${valid.exit > 4 ? ', interrupted' : ''}: the report is incomplete`,
    );
  return valid;
}

/** Validates schema and version of a report or baseline. Each check must occur only once. */
function validate<Format extends keyof Formats>(format: Format, content: unknown, name: string): Formats[Format] {
  const found = schemaOf(content);
  if (found === 'urn:kubefault:reports:1')
    throw refused(
      name,
      'the file contains reports of several clusters: kubefault report FILE --cluster NAME -o json extracts one report',
    );
  if (found !== `urn:kubefault:${format}:1`)
    throw refused(
      name,
      `the file is not a ${format === 'report' ? 'report' : 'report or baseline'} of this kubefault: "$schema" is ${(JSON.stringify(found) ?? 'missing').slice(0, 60)}, and not "urn:kubefault:report:1"`,
    );
  const { schemaVersion } = content as { readonly schemaVersion?: unknown };
  if (!/^1\.\d+$/.test(String(schemaVersion)))
    throw refused(name, `schemaVersion is ${JSON.stringify(schemaVersion) ?? 'missing'}; this kubefault reads 1.x`);
  const matchesSchema = schemaValidator(format);
  if (!matchesSchema(content)) {
    const [error] = matchesSchema.errors ?? [];
    throw refused(
      name,
      `the file is damaged: ${error?.instancePath || 'the document'} ${error?.message ?? 'is not valid'}`,
    );
  }
  const valid = content as Formats[Format];
  const ids = valid.checks.map(check => ('check' in check ? check.check.id : check.id));
  const duplicate = ids.find((id, i) => ids.indexOf(id) !== i);
  if (duplicate !== undefined)
    throw refused(name, `the report contains the check ${duplicate} twice, so it is not from a single run`);
  return valid;
}

/** Compiles the schema of a format. Unknown fields are allowed, because a later minor version can add fields. */
function schemaValidator(format: keyof Formats): ReturnType<Ajv2020['compile']> {
  const path = format === 'report' ? 'src/results/report.schema.json' : 'src/baseline/baseline.schema.json';
  const schema = JSON.parse(readFileSync(join(packageRoot, path), 'utf8'), (key, value: unknown) =>
    key === 'additionalProperties' && value === false ? undefined : value,
  ) as object;
  return new Ajv2020({ allowUnionTypes: true }).compile(schema);
}

const refused = (file: string, reason: string): Error => failure('ERR_INPUT', { file, reason });
