import t from 'tap';
import { perPart } from '../../src/sdk/text.ts';

t.test('the result is cached for frozen objects only', async t => {
  const asked: object[] = [];
  const sizeOf = perPart((part: readonly number[]) => {
    asked.push(part);
    if (part.length === 0) throw new Error('nothing in it');
    return part.length;
  });
  const frozen = Object.freeze([1, 2]);
  t.same([sizeOf(frozen), sizeOf(frozen)], [2, 2]);
  t.equal(asked.length, 1);
  const open = [1];
  t.equal(sizeOf(open), 1);
  open.push(2);
  t.equal(sizeOf(open), 2, 'it may have changed');
  const empty = Object.freeze([]);
  t.throws(() => sizeOf(empty), /nothing in it/);
  t.throws(() => sizeOf(empty), /nothing in it/, 'a failure is none that is remembered');
});
