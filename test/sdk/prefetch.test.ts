import t from 'tap';
import { PodLog } from '../../src/documents/pod-log.ts';
import { prefetch } from '../../src/sdk/define-check.ts';

t.test('every document is requested, even after an unavailable document', async t => {
  const asked: string[] = [];
  const read = (_: typeof PodLog, container: string): never => {
    asked.push(container);
    throw new Error('not yet');
  };
  t.doesNotThrow(() => prefetch(read, PodLog, ['web', 'proxy']));
  t.same(asked, ['web', 'proxy']);
});
