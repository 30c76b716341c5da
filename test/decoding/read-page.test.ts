import t from 'tap';
import { type Page, readPage } from '../../src/decoding/read-page.ts';

const read = (text: string): Page | null => readPage(Buffer.from(text));

t.test('a page in the format of the API server is parsed only up to its items', async t => {
  const page = read('{"kind":"PodList","apiVersion":"v1","metadata":{"continue":"é"},"items":[{"a":1}]}');
  t.match(page, { kind: 'PodList', metadata: { continue: 'é' } });
  t.equal(String(page?.items), '{"a":1}]}');
});

t.test('a page in any other format is parsed completely', async t => {
  for (const text of [
    '{"kind":"PodList","items":[{"a":1}],"metadata":{"continue":"more"}}',
    '{"items":[],"kind":"PodList","metadata":{}}',
    '{"kind":"PodList","metadata":{},"items": [{"a":1}]}',
    '{"kind":"PodList","metadata":{},"items":null}',
    '{"kind":"Status","metadata":{},"details":{"items":[1]}}',
    '{"kind":"PodList","metadata":{"a":"\\"items\\":["},"items":null}',
    '[]',
    'null',
  ])
    t.same(read(text), JSON.parse(text), text);
});

t.test('invalid JSON is refused', async t => {
  for (const text of [
    '',
    '<html>',
    '{"kind":"PodList","metadata":{}',
    '"items":[',
    '{"kind":"PodList",,"metadata":{},"items":[]}',
  ])
    t.throws(() => read(text), SyntaxError, text);
});
