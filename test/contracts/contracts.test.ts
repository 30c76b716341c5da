import t from 'tap';
import { builtinChecks, compiledChecks, loadContracts } from '../../src/plugins/load-contracts.ts';
import { readLocks } from '../../src/plugins/locks.ts';
import { changedVerdicts } from '../../src/testing/lock.ts';

const locks = await readLocks(builtinChecks);

for await (const { id, laws, advice, lock } of loadContracts(builtinChecks, undefined, compiledChecks))
  await t.test(id, async t => {
    for (const [law, holds] of [...laws, ...advice]) t.doesNotThrow(holds, law);
    t.same(changedVerdicts(id, locks[id], lock), [], 'no verdict changes without a new version');
    t.same(locks[id], lock, 'lock.json is fresh: npm run generate');
  });
