import t from 'tap';
import { baselineOf } from '../../src/baseline/baseline.ts';
import { parseBaseline, parseReport } from '../../src/baseline/parse-report.ts';
import { json } from '../../src/reporters/json.ts';
import { stream, text } from '../reporters/every-verdict.ts';
import { findingOf, gapOf, resultOf } from '../results/result-of.ts';
import { reportOf } from './report-of.ts';

const report = reportOf([resultOf({ findings: [findingOf()] })]);
const print = (value: unknown): string => JSON.stringify(value);
const refused = (message: RegExp) => ({ code: 'ERR_INPUT', exit: 2, message, hint: /-r json=/ });

t.test('a report and the baseline created from it parse to the same baseline', async t => {
  t.same(parseReport(print(report), 'r.json'), report);
  const baseline = parseBaseline(print(report), 'r.json');
  t.same(baseline, baselineOf(report));
  t.same(parseBaseline(print(baseline), 'b.json'), baseline);
});

t.test('every output of the JSON reporter can be parsed', async t => {
  const written = await text(json(stream(), { color: false }));
  t.equal(parseReport(written, 'r.json').checks.length, parseBaseline(written, 'r.json').checks.length);
});

t.test('unknown fields of a later minor version are accepted', async t => {
  const [first] = report.checks;
  const later = { ...report, schemaVersion: '1.7', causes: [], checks: [{ ...first, more: 1 }] };
  t.equal(parseBaseline(print(later), 'r.json').checks.length, 1);
});

t.test('anything but a complete report is refused', async t => {
  const rows: readonly (readonly [content: unknown, reason: RegExp])[] = [
    [{}, /^x: the file is not a report.*"\$schema" is missing/],
    [[], /"\$schema" is missing/],
    [null, /"\$schema" is missing/],
    ['text', /"\$schema" is missing/],
    [7, /"\$schema" is missing/],
    [{ ...report, $schema: 'urn:kubefault:report:2' }, /"\$schema" is "urn:kubefault:report:2"/],
    [{ ...report, schemaVersion: '2.0' }, /schemaVersion is "2\.0"; this kubefault reads 1\.x/],
    [{ ...report, schemaVersion: undefined }, /schemaVersion is missing/],
    [{ ...report, schemaVersion: 1 }, /schemaVersion is 1;/],
    [{ ...report, checks: undefined }, /the file is damaged: the document must have required property 'checks'/],
    [{ ...report, checks: {} }, /the file is damaged: \/checks must be array/],
    [{ ...report, checks: [{ ...report.checks[0], findings: undefined }] }, /\/checks\/0 must have required property/],
    [{ ...report, exit: 130 }, /the run exited with code 130, interrupted: the report is incomplete/],
    [{ ...report, exit: 143 }, /143, interrupted/],
    [{ ...report, exit: 2 }, /the run exited with code 2: the report is incomplete/],
    [{ ...report, exit: 4 }, /the run exited with code 4/],
    [{ ...report, checks: [...report.checks, ...report.checks] }, /the report contains the check service\/a twice/],
  ];
  for (const [content, reason] of rows) {
    t.throws(() => parseReport(print(content), 'x'), refused(reason), String(reason));
    t.throws(() => parseBaseline(print(content), 'x'), refused(reason), String(reason));
  }
  for (const [content, reason] of [
    ['', /the file is empty/],
    [' \n', /the file is empty/],
    ['{', /the file is not valid JSON: /],
    ['<testsuites/>', /the file is not valid JSON: /],
    [`${print(report)}${print(report)}`, /the file is not valid JSON: /],
  ] as const)
    t.throws(() => parseBaseline(content, 'x'), refused(reason), content.slice(0, 20));
});

t.test('a run in which no check passed or failed is refused as a baseline', async t => {
  for (const results of [
    [],
    [resultOf({ gaps: [gapOf()] })],
    [resultOf({ error: { message: 'x' } })],
    [resultOf({ examined: 0 })],
  ]) {
    t.throws(() => parseBaseline(print(reportOf(results)), 'x'), refused(/no check in the report passed or failed/));
    t.throws(
      () => parseBaseline(print(baselineOf(reportOf(results))), 'x'),
      refused(/no check in the report passed or failed/),
    );
    t.equal(parseReport(print(reportOf(results)), 'x').checks.length, results.length, 'and still a report');
  }
});

t.test('a damaged baseline is refused, and a baseline is refused as a report', async t => {
  const baseline = baselineOf(report);
  t.throws(() => parseReport(print(baseline), 'x'), refused(/expected a report, found a baseline/));
  t.throws(
    () => parseBaseline(print({ ...baseline, checks: 1 }), 'x'),
    refused(/the file is damaged: \/checks must be array/),
  );
  t.throws(() => parseBaseline(print({ ...baseline, schemaVersion: '2.0' }), 'x'), refused(/reads 1\.x/));
  t.throws(
    () => parseBaseline(print({ ...baseline, checks: [...baseline.checks, ...baseline.checks] }), 'x'),
    refused(/twice/),
  );
});

t.test('lines of progress beside the report are ignored', async t => {
  for (const text of [`reading context lab\n${print(report)}\nWarning: x\n`, `Warning: x\n${print(report)}`])
    t.same(parseReport(text, 'r.json'), report);
});
