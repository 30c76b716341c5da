import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import t from 'tap';
import { readYaml } from '../../src/files/read-yaml.ts';
import { findChecks } from '../../src/plugins/find-checks.ts';
import { builtinChecks } from '../../src/plugins/load-contracts.ts';
import { loadFixtures } from '../../src/testing/load-fixtures.ts';

t.test('the YAML parser of recordings reads all fixtures like the YAML parser of contracts', async t => {
  const different: string[] = [];
  let count = 0;
  for (const { id, folder } of await findChecks(builtinChecks))
    for (const [name, objects] of await loadFixtures(join(folder, 'fixtures'))) {
      count++;
      const text = readFileSync(join(folder, 'fixtures', `${name}.yaml`), 'utf8');
      if (!isDeepStrictEqual(readYaml(text), objects)) different.push(`${id} ${name}`);
    }
  t.ok(count > 3_000, `${count} fixtures`);
  t.same(different, []);
});
