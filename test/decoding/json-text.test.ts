import t from 'tap';
import { afterValue } from '../../src/decoding/json-text.ts';

t.test('the end of a JSON value is found', async t => {
  for (const value of ['"a"', '"\\"]\\\\"', '"é"', '0', '-1.5e+3', 'true', 'null', '{}', '[]', '{"a}":["]",{"b":[]}]}'])
    for (const [before, after] of [
      ['[', ']'],
      ['[1,', ',2]'],
      ['{"a":', '}'],
    ]) {
      const json = Buffer.from(`${before}${value}${after}`);
      const start = before?.length ?? 0;
      t.equal(json.toString('utf8', start, afterValue(json, start)), value);
    }
});

t.test('an unterminated value is refused', async t => {
  for (const text of ['', '"a', '"a\\"', '12', '[1,2', '{"a":{}', '{"a":"}'])
    t.throws(() => afterValue(Buffer.from(text), 0), SyntaxError, text);
});
