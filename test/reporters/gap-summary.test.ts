import t from 'tap';
import builtin from '../../checks/index.ts';
import { console } from '../../src/reporters/console.ts';
import { parseOptions } from '../../src/runner/parse-options.ts';
import { openSnapshot } from '../../src/sources/recording/snapshot.ts';
import { readyNode, runChecks } from '../runner/run-checks.ts';
import { directory } from '../sources/recording/trees.ts';
import { stream, text } from './every-verdict.ts';

t.test('the gaps of a recording with few lists take ten lines and name one command, unless -v is given', async t => {
  const nodes = JSON.stringify({ kind: 'NodeList', apiVersion: 'v1', items: [readyNode] });
  const source = await openSnapshot({ path: directory(t, { 'nodes.json': nodes }) });
  const events = await runChecks(builtin.checks, { source, optionsOf: ({ check }) => parseOptions(check) });
  const linesOfGaps = async (verbose: boolean): Promise<readonly string[]> => {
    const sections = (await text(console(stream(events), { color: false, verbose }))).split('\n\n');
    return sections.find(section => section.startsWith('What could not be seen'))?.split('\n') ?? [];
  };
  const summary = await linesOfGaps(false);
  t.ok(summary.length <= 10);
  t.notOk(
    summary.some(line => line.includes('recorded in part')),
    'a document is recorded in full or not at all',
  );
  t.same(
    summary.filter(line => /kubectl |kubefault /.test(line)),
    ['  record everything: kubefault snapshot create cluster.tar.gz'],
  );
  t.ok((await linesOfGaps(true)).length > 50);
});
