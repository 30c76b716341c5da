import t from 'tap';
import builtin from '../../checks/index.ts';
import { configuredGrace, parseOptions } from '../../src/runner/parse-options.ts';

const graceOf = (check: any, given: Record<string, string>): unknown =>
  configuredGrace(check, parseOptions(check, given));

t.test('patience is an alias of grace', async t => {
  const check = builtin.checks['node/kubelet-unhealthy'];
  t.equal(graceOf(check, {}), undefined);
  t.equal(graceOf(check, { patience: '1m' }), 60_000);
  t.equal(graceOf(check, { patience: '1m', grace: '0s' }), 0);
});

t.test('an option that a check declares keeps its own meaning', async t => {
  const option = { description: 'An own option', format: 'duration', default: '1s' };
  t.equal(graceOf({ options: { patience: option } }, { patience: '1m' }), undefined);
  t.equal(graceOf({ options: { grace: option } }, { grace: '1m' }), undefined);
  t.same(parseOptions({ options: { grace: option } } as any, { grace: '1m' }), { grace: 60_000 });
});
