import { groupBy } from '../group-by.ts';
import type { RunEvent } from '../results/event.ts';
import { type Case, casesOf } from './cases.ts';
import { causeTrees, totalsOf } from './cause-trees.ts';
import type { Reporter } from './reporter.ts';
import { clean, oneLine } from './untrusted.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';

/** Characters. Azure Pipelines cuts longer names. */
const longestName = 512;

/** The cases of one layer of one cluster. */
interface Suite {
  readonly run: WholeRun;
  /** The findings and causes of the whole run. */
  readonly totals: ReturnType<typeof totalsOf>;
  readonly layer: string;
  readonly cases: readonly Case[];
}

/**
 * JUnit as Jenkins reads the format, with one suite for each layer of each cluster. A finding that blocks is a failure.
 * A check that blocks because it could not tell is an error.
 */
export const junit: Reporter = async function* (events) {
  const suites = await suitesOf(events);
  // The root element has no attribute `skipped`.
  const { skipped: _, ...counts } = countsOf(suites);
  yield* document(
    'testsuites',
    { name: 'kubefault', ...counts },
    suites.map((suite, id) => writeSuite(suite, id)),
  );
};

/**
 * JUnit as Ant writes the format, which Azure Pipelines expects. A case that does not fail can have no text there. So
 * the suite has the text of the cases that do not block.
 */
export const ant: Reporter = async function* (events) {
  const suites = await suitesOf(events);
  yield* document(
    'testsuites',
    {},
    suites.map((suite, id) => {
      const noted = suite.cases.filter(({ status }) => status === 'noted');
      const output = noted.map(({ id: check, lines }) => [check, ...lines].join('\n')).join('\n');
      const cases = suite.cases.map(
        (testCase): Case => (testCase.status === 'noted' ? { ...testCase, status: 'passes' } : testCase),
      );
      return writeSuite({ ...suite, cases }, id, output);
    }),
  );
};

/** JUnit as Maven Surefire writes the format, with one suite as the root element. */
export const surefire: Reporter = async function* (events) {
  const suites = await suitesOf(events);
  yield* document('testsuite', { name: 'kubefault', ...countsOf(suites) }, [
    ...suites.slice(0, 1).map(writeProperties),
    ...suites.flatMap(suite => suite.cases.map(testCase => writeCase(testCase, suite))),
  ]);
};

/** Collects the events of all clusters, and groups their cases by layer. */
async function suitesOf(events: AsyncIterable<RunEvent>): Promise<readonly Suite[]> {
  return (await wholeRuns(events)).flatMap(run => {
    const totals = totalsOf(causeTrees(run));
    return [...groupBy(casesOf(run), ({ layer }) => layer)].map(([layer, cases]) => ({ run, totals, layer, cases }));
  });
}

/** The attributes that count the cases of some suites, and add up their time. */
const countsOf = (suites: readonly Suite[]) => {
  const cases = suites.flatMap(suite => suite.cases);
  const count = (wanted: Case['status']): number => cases.filter(({ status }) => status === wanted).length;
  return {
    tests: cases.length,
    failures: count('fails'),
    errors: count('blind'),
    skipped: count('skipped'),
    time: seconds(cases.reduce((total, { took }) => total + took, 0)),
  };
};

/** The name of a suite as a Java package: `kind-lab.service`. The name of the cluster must not add another dot. */
const packageOf = ({ run, layer }: Suite): string => `${run.start.cluster.replaceAll('.', '_')}.${layer}`;

/** An XML document. `children` are the elements below the root element, already as XML. */
function* document(root: string, ofRoot: Attributes, children: readonly string[]): Generator<string> {
  yield '<?xml version="1.0" encoding="UTF-8"?>\n';
  yield `<${root}${attributes(ofRoot)}>\n`;
  yield* children;
  yield `</${root}>\n`;
}

function writeSuite(suite: Suite, id: number, output = ''): string {
  const { start } = suite.run;
  const ofSuite = {
    name: `${start.cluster} / ${suite.layer}`,
    package: packageOf(suite),
    id,
    hostname: start.cluster,
    // The schemas allow no time zone.
    timestamp: start.started.slice(0, 19),
    ...countsOf([suite]),
  };
  return [
    `  <testsuite${attributes(ofSuite)}>\n`,
    writeProperties(suite),
    ...suite.cases.map(testCase => writeCase(testCase, suite)),
    `    <system-out>${escape(output)}</system-out>\n`,
    '    <system-err></system-err>\n',
    '  </testsuite>\n',
  ].join('');
}

function writeProperties({ run: { start, end }, totals }: Suite): string {
  const properties = [
    ['target', start.target],
    ...start.bundle.map(({ plugin, version, digest }) => [`bundle.${plugin}`, `${version} ${digest}`]),
    ['exit', String(end.exit)],
    ...Object.entries(totals).map(([name, count]) => [name, String(count)]),
  ].map(([name = '', value = '']) => `      <property${attributes({ name, value })}/>\n`);
  return `    <properties>\n${properties.join('')}    </properties>\n`;
}

function writeCase(testCase: Case, suite: Suite): string {
  const { id, title, took } = testCase;
  const name = `${id} ${title}`.trim().slice(0, longestName);
  const ofCase = attributes({ classname: packageOf(suite), name, time: seconds(took) });
  const outcome = writeOutcome(testCase);
  return outcome === '' ? `    <testcase${ofCase}/>\n` : `    <testcase${ofCase}>${outcome}</testcase>\n`;
}

/** The element within a case that says why the case did not pass. Empty if the case passed. */
function writeOutcome({ id, status, reason, lines }: Case): string {
  const [message = ''] = lines;
  const text = escape(lines.join('\n'));
  switch (status) {
    case 'fails':
      return `<failure${attributes({ type: id, message })}>${text}</failure>`;
    case 'blind':
      return `<error${attributes({ type: reason, message })}>${text}</error>`;
    case 'skipped':
      // Azure Pipelines reads the attribute, GitLab reads the text.
      return `<skipped${attributes({ message: reason })}>${escape(oneLine(reason))}</skipped>`;
    case 'noted':
      return `<system-out>${text}</system-out>`;
    case 'passes':
      return '';
  }
}

const seconds = (milliseconds: number): string => (milliseconds / 1000).toFixed(3);

type Attributes = Readonly<Record<string, string | number>>;

/** Writes the attributes of an XML element, with a space before each. */
const attributes = (values: Attributes): string =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${escape(oneLine(String(value)))}"`)
    .join('');

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
};

const escape = (text: string): string => clean(text).replace(/[&<>"']/g, character => entities[character] ?? character);
