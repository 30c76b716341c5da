/** Runs several test files in one process, one after another. Loading tap and kubefault takes longer than most files. */
import { pathToFileURL } from 'node:url';

// Programs that a test starts would write their coverage too, and that doubles their time.
delete process.env['NODE_V8_COVERAGE'];

const files = process.argv.slice(2);
// tap names the temporary folders of tests after the arguments.
process.argv.splice(3);
const { default: t } = await import('tap');

// After `t.teardown`, tap would end as soon as no test runs, even while the next file loads.
t.teardown = t.after;

for (const file of files) {
  await import(pathToFileURL(file).href);
  // tap starts this test when all tests of the file have ended.
  await t.test(`end of ${file}`, async () => {});
}
t.end();
