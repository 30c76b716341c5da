import t from 'tap';
import { compare } from '../../benchmark/compare.ts';
import { figuresOf } from '../../benchmark/summary.ts';
import { missing } from './api-server.ts';
import { needs } from './needs.ts';

t.test('the benchmark cluster is the same on a real API server', async t => {
  if (missing) return needs(t, missing);
  const compared = await compare({ pods: 600, runs: 1, server: 'real' });
  t.ok(compared.objects > 1000, 'with all that belongs to Pods');
  t.equal(figuresOf(compared).requests, undefined);
});
