import { mkdirSync, rmSync, symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import { Header } from 'tar';
import { openRecordingFiles, type RecordingFiles, textSink } from '../../../src/sources/recording/recording-files.ts';
import { archive, directory, file, forms, tarOf, written } from './trees.ts';

const files = { 'b/deep/x.json': '{}', 'a.json': 'é', 'b/empty.log': '', 'c.bin': '\u0000' };

/** Reads the wanted files, and the time of the newest one. */
async function read(recording: RecordingFiles, wanted: (file: string) => boolean): Promise<Record<string, string>> {
  const found: Record<string, string> = {};
  const newest = await recording.read(name =>
    wanted(name)
      ? textSink(name, text => {
          found[name] = text;
        })
      : undefined,
  );
  return Object.assign(found, { modified: new Date(newest).toISOString() });
}

for (const [form, make] of Object.entries(forms))
  t.test(`as ${form}: all files are listed, and wanted files are read with their time`, async t => {
    const recording = await openRecordingFiles(make(t, files));
    t.same(recording.names.toSorted(), Object.keys(files).toSorted());
    t.equal(recording.isArchive, form === 'archive');
    t.same(await read(recording, name => name !== 'c.bin'), {
      'a.json': 'é',
      'b/deep/x.json': '{}',
      'b/empty.log': '',
      modified: written.toISOString(),
    });
    // Files can be read again.
    t.same(await read(recording, name => name === 'a.json'), { 'a.json': 'é', modified: written.toISOString() });
    t.equal(await recording.read(() => undefined), 0, 'without wanted files, there is no time');
  });

t.test('an uncompressed .tar and a plain file of any name are opened', async t => {
  const tar = await openRecordingFiles(file(t, 'recording', tarOf([{ name: './x/a.json', content: '1' }])));
  t.same([tar.isArchive, tar.names], [true, ['x/a.json']]);
  const path = file(t, 'all.txt', 'kind: Pod');
  const plain = await openRecordingFiles(path);
  t.same([plain.isArchive, plain.names, plain.pathOf('all.txt')], [false, ['all.txt'], path]);
  t.same(await read(plain, () => true), { 'all.txt': 'kind: Pod', modified: written.toISOString() });
});

t.test('if an archive begins with the marker, the other files are not listed', async t => {
  const path = archive(t, { 'z.json': '', 'mark.json': '' });
  t.same((await openRecordingFiles(path, 'mark.json')).names, ['mark.json']);
  t.same(
    (await openRecordingFiles(path, 'z.json')).names,
    ['mark.json', 'z.json'],
    'a marker at another position does not count',
  );
});

const refused = async (t: Test, path: string, message: RegExp): Promise<void> => {
  await t.rejects(openRecordingFiles(path), { name: 'KubefaultError', code: 'ERR_SNAPSHOT', exit: 2, message });
};

t.test('an archive with a path that points outside of the archive is refused', async t => {
  for (const name of ['../a.json', 'x/../../a.json', 'x/../a.json', '/etc/a.json', './../a.json'])
    await refused(
      t,
      file(t, 'd.tar', tarOf([{ name, content: '{}' }])),
      /"[^"]*a\.json", a path that points outside of the archive/,
    );
});

t.test('an archive with two names for one file is refused', async t => {
  const entries = ['x/a.json', 'x//a.json', 'x/./a.json'].map(name => ({ name, content: '{}' }));
  await refused(t, file(t, 'd.tar', tarOf(entries.slice(0, 2))), /"x\/a\.json" twice/);
  await refused(
    t,
    file(t, 'd.tar', tarOf([entries[0], entries[2]].flatMap(entry => entry ?? []))),
    /"x\/a\.json" twice/,
  );
});

t.test('an archive that is cut off anywhere is refused', async t => {
  const whole = gzipSync(
    tarOf(Array.from({ length: 20 }, (_, i) => ({ name: `${i}.json`, content: 'x'.repeat(i * 99) }))),
  );
  for (const part of [0.1, 0.5, 0.9, 0.99])
    await refused(
      t,
      file(t, 'd.tar.gz', whole.subarray(0, whole.length * part)),
      /damaged|truncated|contains no files/,
    );
  const plain = tarOf([{ name: 'a.json', content: 'x'.repeat(5_000) }]);
  await refused(t, file(t, 'd.tar', plain.subarray(0, 3_000)), /damaged/);
});

t.test('an unsupported archive is refused and not read as YAML', async t => {
  for (const mark of ['fd377a585a00', '28b52ffd', '425a6839'])
    await refused(t, file(t, 'd.xz', Buffer.from(`${mark}0000`, 'hex')), /unpack the archive first/);
});

t.test('links in an archive are skipped, and links in a directory are followed', async t => {
  const tar = await openRecordingFiles(
    file(
      t,
      'd.tar',
      tarOf([
        { name: 'a.json', content: '{}' },
        { name: 'b.json', type: 'SymbolicLink', linkpath: '/etc/passwd' },
        { name: 'c', type: 'Directory' },
      ]),
    ),
  );
  t.same(tar.names, ['a.json']);

  const path = directory(t, { 'a.json': '1' });
  mkdirSync(join(path, 'folder.json'));
  symlinkSync('a.json', join(path, 'link.json'));
  symlinkSync('folder.json', join(path, 'to-folder.json'));
  symlinkSync('nowhere', join(path, 'broken.json'));
  const recording = await openRecordingFiles(path);
  t.same(recording.names, ['a.json', 'broken.json', 'link.json']);
  t.match(await read(recording, name => name !== 'broken.json'), { 'a.json': '1', 'link.json': '1' });
  await t.rejects(
    read(recording, () => true),
    { code: 'ERR_SNAPSHOT', message: /broken\.json: no such file/ },
  );
});

t.test('a missing file is an error when it is opened and when it is read', async t => {
  const path = directory(t, { 'a.json': '1' });
  await refused(t, join(path, 'nothing'), /no such file or directory/);
  const recording = await openRecordingFiles(path);
  rmSync(join(path, 'a.json'));
  await t.rejects(
    read(recording, () => true),
    { code: 'ERR_SNAPSHOT', message: /a\.json: no such file/ },
  );
});

t.test('a single gzipped file is not an archive', async t => {
  const recording = await openRecordingFiles(file(t, 'nodes.json.gz', gzipSync('{"kind":"List"}')));
  t.same([recording.isArchive, recording.names], [false, ['nodes.json.gz']]);
});

t.test('text with non-ASCII characters is not an archive', async t => {
  const recording = await openRecordingFiles(file(t, 'a.yaml', `a: ${'é'.repeat(500)}`));
  t.equal(recording.isArchive, false);
});

t.test('files of macOS Finder and Windows Explorer are skipped', async t => {
  const added = { '.DS_Store': '', 'x/Thumbs.db': '', '__MACOSX/x/._a.json': '' };
  for (const make of Object.values(forms))
    t.same((await openRecordingFiles(make(t, { ...added, 'x/a.json': '' }))).names, ['x/a.json']);
});

t.test('an archive bomb is refused by its headers', async t => {
  const header = new Header({ path: 'a.json', size: 600_000_000, mode: 0o600, type: 'File' });
  header.encode();
  const packed = gzipSync(Buffer.concat([header.block as Buffer, Buffer.alloc(10_000, ' ')]));
  await refused(t, file(t, 'd.tar.gz', packed), /unpacks to more than 200 times its size/);
});

t.test('a recording of more than 8 GiB is refused before reading', async t => {
  const path = directory(t, { 'pods.json': '{}', 'nodes.json': '{}' });
  // These sparse files need no space on the disk.
  for (const name of ['pods.json', 'nodes.json']) truncateSync(join(path, name), 5 * 1024 ** 3);
  const recording = await openRecordingFiles(path);
  const sink = (): never => t.fail('something was read') as never;
  await t.rejects(
    recording.read(() => ({ write: sink, end: sink })),
    { code: 'ERR_SNAPSHOT', message: /the recording contains more than 8 GiB/ },
  );
  await t.resolves(
    recording.read(() => undefined),
    'files that are not wanted do not count',
  );
});
