import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import t from 'tap';
import { packageRoot } from '../../../src/package-root.ts';
import { fullSarif, sarif } from '../../../src/reporters/sarif.ts';
import type { RunEvent } from '../../../src/results/event.ts';
import { everyVerdict, nothing, onlyNew, stream, text } from '../../reporters/every-verdict.ts';
import { needs } from '../needs.ts';

const multitool = join(packageRoot, 'test/consumers/node_modules/@microsoft/sarif-multitool-linux');
const profiles = { github: sarif, full: fullSarif };
const print = async (profile: keyof typeof profiles, events: readonly RunEvent[] = everyVerdict): Promise<any> =>
  JSON.parse(await text(profiles[profile](stream(events), { color: false })));
const log = { github: await print('github'), full: await print('full') };
const results = (of: any): any[] => of.runs.flatMap((run: any) => run.results);
const corpus = { everyVerdict, onlyNew, nothing, two: [...everyVerdict, ...everyVerdict] };

t.test('the report meets the OASIS schema and the rules of the SARIF multitool', async t => {
  const schema = join(multitool, 'sarif-2.1.0.json');
  if (!existsSync(schema)) return needs(t, 'npm run consumers');
  const validate = new Ajv2020({ strict: false, validateFormats: false, allErrors: true }).compile(
    JSON.parse(readFileSync(schema, 'utf8')),
  );
  t.notOk(validate({ ...log.github, version: '2.0' }), 'the schema refuses what it does not know');
  // Its own install script does this, and install scripts are not run.
  chmodSync(join(multitool, 'Sarif.Multitool'), 0o755);
  for (const [name, events] of Object.entries(corpus))
    for (const profile of ['github', 'full'] as const) {
      const document = await print(profile, events);
      t.ok(validate(document), `${name}, ${profile}: ${JSON.stringify(validate.errors?.slice(0, 3))}`);
      const cwd = t.testdir({ 'in.sarif': JSON.stringify(document) });
      const { stdout, stderr } = spawnSync(
        join(multitool, 'Sarif.Multitool'),
        [
          'validate',
          'in.sarif',
          '--rule-kind',
          'Sarif;Ghas',
          '--level',
          'Error;Warning',
          '--kind',
          'Fail;Review;Open',
          '-o',
          'out.sarif',
          '--log',
          'ForceOverwrite',
        ],
        { cwd, encoding: 'utf8', env: { ...process.env, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: '1' } },
      );
      t.ok(existsSync(join(cwd, 'out.sarif')), `${stdout}${stderr}`);
      const found = results(JSON.parse(readFileSync(join(cwd, 'out.sarif'), 'utf8').replace(/^\ufeff/, '')));
      t.same(
        // SARIF2005 wants a page about the tool, which has none; SARIF2004 would have a plugin's rule without its component.
        found
          .filter(({ level = 'warning', ruleId }) => level !== 'note' && !['SARIF2004', 'SARIF2005'].includes(ruleId))
          .map(({ ruleId, message }) => [ruleId, message]),
        [],
        `${name}, ${profile}`,
      );
    }
});
