import { execFileSync, spawn } from 'node:child_process';
import { existsSync, linkSync, lstatSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { destinationOf, writeAtomically } from '../../src/files/write-atomically.ts';
import { needs } from '../e2e/needs.ts';

t.test('a file is replaced, and the temporary file of a killed run is removed', async t => {
  const folder = t.testdir({
    'out.json': 'old',
    '.out.json.1a2b3c4d': 'hal',
    '.out.json.bak': 'x',
    '.b.1a2b3c4d': 'x',
  });
  const path = join(folder, 'out.json');
  linkSync(path, join(folder, 'other'));
  await writeAtomically(path, ['ne', Buffer.from('w')], 0o600);
  t.equal(readFileSync(path, 'utf8'), 'new');
  t.equal(statSync(path).mode & 0o777, 0o600);
  t.equal(
    readFileSync(join(folder, 'other'), 'utf8'),
    'old',
    'the old file is not changed for readers that have it open',
  );
  t.same(readdirSync(folder).toSorted(), ['.b.1a2b3c4d', '.out.json.bak', 'other', 'out.json']);
});

t.test('if the content fails, the old file stays', async t => {
  const folder = t.testdir({ 'out.json': 'old' });
  const broken = async function* () {
    yield 'ne';
    throw new Error('no more');
  };
  await t.rejects(writeAtomically(join(folder, 'out.json'), broken()), { message: 'no more' });
  t.equal(readFileSync(join(folder, 'out.json'), 'utf8'), 'old');
  t.same(readdirSync(folder), ['out.json']);
});

t.test('a temporary file that another run removed is written again', async t => {
  const folder = t.testdir({});
  const path = join(folder, 'out.json');
  const swept = async function* () {
    yield 'a'.repeat(1_000_000);
    for (const name of readdirSync(folder)) rmSync(join(folder, name));
    yield 'b';
  };
  await writeAtomically(path, swept());
  t.equal(readFileSync(path, 'utf8'), `${'a'.repeat(1_000_000)}b`);
  t.same(readdirSync(folder), ['out.json']);
});

t.test('the target of a link is replaced or created, and the link stays', async t => {
  const folder = t.testdir({ real: { 'out.json': 'old' } });
  symlinkSync('real/out.json', join(folder, 'link'));
  symlinkSync('link', join(folder, 'link-to-link'));
  symlinkSync('real/new.json', join(folder, 'dangling'));
  symlinkSync('circle', join(folder, 'circle'));
  await writeAtomically(join(folder, 'link-to-link'), ['new']);
  await writeAtomically(join(folder, 'dangling'), ['new']);
  for (const name of ['link', 'link-to-link', 'dangling']) t.ok(lstatSync(join(folder, name)).isSymbolicLink(), name);
  for (const name of ['out.json', 'new.json']) t.equal(readFileSync(join(folder, 'real', name), 'utf8'), 'new', name);
  await t.rejects(writeAtomically(join(folder, 'circle'), ['new']), { code: 'ELOOP' });
  await t.rejects(writeAtomically(join(folder, 'real'), ['new']), { code: 'EISDIR' });
});

t.test('a named pipe is written to and not replaced', async t => {
  const folder = t.testdir({});
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const reader = spawn('cat', [pipe], { stdio: ['ignore', 'pipe', 'inherit'] });
  let read = '';
  reader.stdout.on('data', part => (read += part));
  const ended = new Promise(resolve => reader.once('close', resolve));
  // This is more than the buffer of a pipe.
  await writeAtomically(pipe, ['a'.repeat(100_000), 'b']);
  await ended;
  t.equal(read, `${'a'.repeat(100_000)}b`);
  t.ok(lstatSync(pipe).isFIFO());
  t.same(readdirSync(folder), ['pipe']);
});

t.test('content is appended to an open file descriptor', t => {
  if (!existsSync('/proc/self/fd')) {
    needs(t, '/proc');
    t.end();
    return;
  }
  const folder = t.testdir({ 'out.txt': 'old\n' });
  // These links are like /dev/stdout. The test does not risk the real one.
  for (const descriptor of [1, 2, 3]) symlinkSync(`/proc/self/fd/${descriptor}`, join(folder, `fd${descriptor}`));
  const module = new URL('../../src/files/write-atomically.js', import.meta.url).href;
  const write = `import(${JSON.stringify(module)}).then(({ writeAtomically }) => writeAtomically(process.argv[1], ['new']))`;
  const run = (descriptor: number, redirection: string): string =>
    execFileSync('sh', ['-c', `"$0" -e "$1" "$2" ${redirection} | cat`, process.execPath, write, `fd${descriptor}`], {
      cwd: folder,
      encoding: 'utf8',
    });
  t.equal(run(1, ''), 'new', 'a pipe');
  t.equal(run(2, '2>&1'), 'new');
  t.equal(run(3, '3>&1'), 'new');
  for (const descriptor of [1, 2, 3]) {
    run(descriptor, `${descriptor}>>out.txt`);
    t.ok(lstatSync(join(folder, `fd${descriptor}`)).isSymbolicLink());
  }
  t.equal(readFileSync(join(folder, 'out.txt'), 'utf8'), 'old\nnewnewnew');
  t.end();
});

t.test('/dev/null is treated as a device, and not replaced', async t => {
  t.same(await destinationOf('/dev/null'), { type: 'device', path: '/dev/null' });
});
