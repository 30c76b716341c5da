import { join } from 'node:path';
import t from 'tap';
import { readInput } from '../../src/cli/user-files.ts';

t.test('a file is read in any encoding that a shell writes', async t => {
  const path = t.testdir({
    'utf8.json': '\ufeff{"a": "é"}',
    'utf16.json': Buffer.from('\ufeff{"a": "é"}', 'utf16le'),
    'latin1.json': Buffer.from('{"a": "é"}', 'latin1'),
  });
  for (const name of ['utf8.json', 'utf16.json', 'latin1.json'])
    t.equal(await readInput(join(path, name)), '{"a": "é"}', name);
  await t.rejects(readInput(join(path, 'gone.json')), { code: 'ERR_INPUT', message: /no such file/ });
});
