import t from 'tap';
import { failure, reasonOf } from '../src/errors.ts';

t.test('an error has a message with what was found, and a hint', async t => {
  const error = failure('ERR_SNAPSHOT', { path: 'dump', reason: 'the recording contains no Kubernetes object' });
  t.match(error, {
    code: 'ERR_SNAPSHOT',
    exit: 2,
    message: 'snapshot dump: the recording contains no Kubernetes object',
    hint: /kubefault snapshot script/,
  });
  t.notMatch(error.message + error.hint, /[{}]|undefined/);
});

t.test('system error codes are translated into words, and every reason is one line', async t => {
  t.equal(
    reasonOf(Object.assign(new Error("ENOENT: no such file, open '/x'"), { code: 'ENOENT' })),
    'no such file or directory',
  );
  t.equal(reasonOf(new Error('first\nsecond')), 'first');
  t.equal(reasonOf(new Error('outer', { cause: new Error('inner') })), 'outer: inner');
  t.equal(reasonOf('text'), 'text');
});
