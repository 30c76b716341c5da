import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parse } from 'yaml';
import { decode } from '../../src/decoding/decode.ts';
import { packageRoot } from '../../src/package-root.ts';
import { formatRef } from '../../src/resources/to-ref.ts';
import { addOns } from '../../src/sdk/custom-resources/add-ons/index.ts';
import { sheetHealthOf } from '../../src/sdk/custom-resources/health.ts';
import { linkedBy, parseLink } from '../../src/sdk/custom-resources/links.ts';
import { customResource } from '../../src/sdk/custom-resources/resources.ts';
import { parseRule } from '../../src/sdk/custom-resources/rule.ts';
import { builtinSheets, sheetOf } from '../../src/sdk/custom-resources/sheets.ts';

// Each file has states of the objects of one add-on. A state has lasted two days, unless `age` gives its minutes.
const folder = join(packageRoot, 'test/custom-resources/states');
const now = Date.parse('2026-01-01T12:00:00Z');
const older = (time: string, than: number) => now - Date.parse(time) > than;

for (const file of readdirSync(folder))
  t.test(file, async t => {
    for (const { when, is, says, links, age = 2880, type, metadata, ...fields } of parse(
      readFileSync(join(folder, file), 'utf8'),
    )) {
      const [group, version, kind] = type.split('/');
      const sheet: any = sheetOf({ group, kind });
      const time = new Date(now - age * 60_000).toISOString();
      const managedFields = [{ time, owns: ['spec', 'status'] }];
      const namespace = sheet.clusterScoped ? undefined : 'shop';
      const raw = { metadata: { name: 'cart', namespace, generation: 1, managedFields, ...metadata }, ...fields };
      const object = decode(customResource({ group, version, kind, namespaced: !sheet.clusterScoped }, sheet), raw);
      const health = sheetHealthOf(object, sheet, { older, hasLasted: (since = '', grace) => older(since, grace) });
      t.equal(health.state, is, `${kind}: ${when}`);
      if (says) t.match('text' in health && health.text, says, `${kind}: ${when}: text`);
      const linked = [sheet.needs, sheet.produces, sheet.parts].flatMap(some => [...linkedBy(some, object)]);
      if (links) t.same(linked.map(formatRef), links, `${kind}: ${when}: links`);
    }
  });

t.test('each add-on has states', async t => {
  t.equal(readdirSync(folder).length, addOns.length);
});

t.test('each rule and each link of a built-in sheet is valid', async t => {
  const rules = builtinSheets.flatMap(({ normal, down, degraded, healthy, partsIf }) =>
    [normal, down, degraded, healthy, partsIf].flatMap(some => some ?? []),
  );
  t.same(
    rules.filter(rule => !parseRule(rule)),
    [],
  );
  const links = builtinSheets.flatMap(({ needs, produces, parts }) =>
    [needs, produces, parts].flatMap(some => some ?? []),
  );
  t.same(
    links.filter(link => !parseLink(link)),
    [],
  );
});
