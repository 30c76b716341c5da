import { setImmediate as turn } from 'node:timers/promises';
import t from 'tap';
import { disagreements, unhealthy } from '../../src/scenarios/disagreements.ts';
import { shareRuns, staysInNamespace, withoutOthers } from '../../src/scenarios/shared-clusters.ts';

const finding = (id: string, on: object): any => ({ id, on, message: 'no', text: 'is not' });
const result = (id: string, more: object): any => ({
  check: { id },
  verdict: 'fail',
  findings: [],
  undecided: [],
  gaps: [],
  ...more,
});
const service = (namespace: string, name = 'cart') => ({ kind: 'Service', namespace, name });
const others = new Set(['theirs']);

t.test('findings in the namespaces of other scenarios are ignored, and all other findings count', async t => {
  const look = {
    results: [
      result('service/a', { findings: [finding('1', service('theirs')), finding('2', service('mine'))] }),
      result('service/b', { findings: [finding('3', service('theirs'))] }),
      result('access/c', { findings: [finding('4', { kind: 'Namespace', name: 'theirs' })] }),
      result('node/d', { findings: [finding('5', { kind: 'Node', name: 'worker' })] }),
      result('dns/e', {
        verdict: 'inconclusive',
        undecided: [{ reason: 'young', count: 1, on: [service('theirs')] }],
        gaps: [{ of: 'pods/log', key: 'theirs/web/web', detail: 'no log' }],
      }),
      result('dns/f', { verdict: 'inconclusive', gaps: [{ of: 'v1/Pod', detail: 'denied' }] }),
      result('dns/g', {
        verdict: 'error',
        findings: [finding('6', service('theirs'))],
        error: { message: 'the check threw' },
      }),
    ],
    causes: ['3', '2', '5'].map(id => ({ finding: id, explains: [], possibly: [] })),
  };
  const seen = withoutOthers(look, others);
  t.same(unhealthy(seen), [
    'service/a is fail: Service mine/cart: is not',
    'node/d is fail: Node worker: is not',
    'dns/f is inconclusive: denied',
    'dns/g is error: the check threw',
  ]);
  t.same(
    seen.causes.map(each => each.finding),
    ['2', '5'],
  );
});

t.test('a finding that the fault of another scenario caused does not count as expected', async t => {
  const results = [result('service/a', { findings: [finding('1', service('theirs')), finding('2', service('mine'))] })];
  const causes: any = [{ finding: '1', explains: [{ finding: '2' }], possibly: [] }];
  const fails = { 'service/a': [{ on: 'Service mine/cart', message: 'no' }] };
  t.match(disagreements({ fails }, 'kind', withoutOthers({ results, causes }, others)), [
    /first cause .*, found nothing/,
  ]);
});

t.test('a scenario is namespaced if all its findings are in its own namespace under default settings', async t => {
  const is = (on: string, more: object = {}): boolean =>
    staysInNamespace({
      name: 'typo',
      imports: [],
      recording: '',
      digest: '',
      scenario: {
        title: '',
        fails: { 'a/b': [{ on: 'Service typo/cart', message: 'no' }], 'c/d': [{ on, message: 'no' }] },
        ...more,
      },
    });
  t.ok(is('Deployment typo/cart'));
  for (const on of ['Node <worker>', 'Cluster cluster', 'Service typo-two/cart', 'Service kube-system/kube-dns'])
    t.notOk(is(on), on);
  for (const more of [{ allow: ['node-proxy'] }, { options: {} }, { settings: {} }])
    t.notOk(is('Service typo/cart', more), JSON.stringify(more));
});

t.test('a request during a read gets the next read, because the current read may be stale', async t => {
  let looks = 0;
  const ends: (() => void)[] = [];
  const look = shareRuns(async (): Promise<any> => {
    const mine = ++looks;
    await new Promise<void>(resolve => ends.push(resolve));
    if (mine === 2) throw new Error('unreachable');
    return mine;
  });
  const first = [look(), look()];
  await turn();
  t.equal(looks, 1);
  const second = [look(), look()].map(asked => t.rejects(asked, /unreachable/));
  await turn();
  t.equal(looks, 1, 'one at a time');
  ends[0]?.();
  t.same(await Promise.all(first), [1, 1]);
  await turn();
  t.equal(looks, 2);
  const third = look();
  ends[1]?.();
  await Promise.all(second);
  await turn();
  ends[2]?.();
  t.equal(await third, 3 as any, 'one that fails is nobody else’s');
});
