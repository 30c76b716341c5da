import t from 'tap';
import { anytime, type Interval } from '../../src/evidence/interval.ts';
import type { Source } from '../../src/evidence/source.ts';
import { ConfigMap } from '../../src/resources/config-map.ts';
import { Service } from '../../src/resources/service.ts';
import type { Limit } from '../../src/runner/run-options.ts';
import type { AnyCheck } from '../../src/sdk/check.ts';
import { collectFixture } from '../../src/sources/fixture.ts';
import { readyNode, runChecks } from './run-checks.ts';

const began = Date.parse('2026-01-01T12:00:00Z');
const metadata = { name: 'a', namespace: 'shop' };
const message = 'the run timed out after 1m (--run-timeout)';

/** Says of each subject that it is bad since `since`. */
const check = (subject: typeof Service | typeof ConfigMap, since: string): AnyCheck =>
  ({
    version: 1,
    title: 'All is well',
    severity: 'high',
    profile: 'workloads',
    reference: 'https://kubernetes.io/',
    subject,
    grace: '1m',
    messages: { bad: 'is bad' },
    examine: (_: unknown, { report }: Parameters<AnyCheck['examine']>[1]) => report('bad', {}, { since }),
  }) as AnyCheck;

/**
 * A run whose time is over when a resource is listed for the `atLook`th time. That list and all later ones are gaps. With
 * `passes`, only that list is one, and there is time left.
 */
async function limited(
  checks: Readonly<Record<string, AnyCheck>>,
  ends: { readonly on: string; readonly atLook: number; readonly passes?: boolean },
) {
  let reached: string | undefined;
  let seconds = 0;
  const steps: string[] = [];
  const limit: Limit = {
    get reached() {
      return reached;
    },
    pause: () => void steps.push('pause'),
    resume: () => void steps.push('resume'),
  };
  const looks = new Map<string, number>();
  const source: Source = {
    kind: 'live',
    target: 'a cluster',
    cluster: 'test',
    notes: [],
    collect: (resource, { keeps }) => {
      const look = (looks.get(resource.id) ?? 0) + 1;
      looks.set(resource.id, look);
      const isNow = resource.id === ends.on && look === ends.atLook;
      if (isNow && !ends.passes) reached = message;
      const gap = { of: resource.id, reason: 'timeout', detail: message } as const;
      if (isNow || reached) return Promise.resolve({ resource, objects: [], gap, at: anytime });
      const at: Interval = { from: began + seconds * 1000, to: began + seconds * 1000 };
      const objects = [
        readyNode,
        { apiVersion: 'v1', kind: 'Service', metadata, spec: {} },
        { apiVersion: 'v1', kind: 'ConfigMap', metadata },
      ];
      return Promise.resolve({ ...collectFixture(objects, resource, keeps), at });
    },
    read: () => Promise.reject(new Error('no check reads documents')),
    close: () => Promise.resolve(),
  };
  const events = await runChecks(checks, {
    source,
    limit,
    settle: 600_000,
    clock: {
      now: () => began + seconds * 1000,
      sleep: milliseconds => {
        steps.push('sleep');
        seconds += milliseconds / 1000;
        return Promise.resolve();
      },
    },
  });
  const results = events.flatMap(event => (event.type === 'check' ? [event.result] : []));
  const end = events.find(event => event.type === 'end');
  return {
    verdicts: Object.fromEntries(results.map(({ check, verdict }) => [check.id, verdict])),
    results,
    end,
    steps,
  };
}

const old = '2026-01-01T00:00:00Z';
/** The finding of this check does not block, so the run goes on looking. */
const low = (subject: typeof Service | typeof ConfigMap): AnyCheck =>
  ({ ...check(subject, old), severity: 'low' }) as AnyCheck;

t.test('evidence that was read before the time limit is examined, and a proven finding blocks', async t => {
  const checks = { 'service/old': check(Service, old), 'config/old': check(ConfigMap, old) };
  const { verdicts, results, end } = await limited(checks, { on: Service.id, atLook: 1 });
  t.same(verdicts, { 'config/old': 'fail', 'service/old': 'inconclusive' });
  t.match(results.find(({ check }) => check.id === 'service/old')?.gaps, [{ reason: 'timeout', detail: message }]);
  t.match(end, { exit: 1, interrupted: false });
});

t.test('a run that timed out never passes', async t => {
  const { end } = await limited({ 'service/low': low(Service) }, { on: Service.id, atLook: 1 });
  t.match(end, { exit: 3, reasons: [`${message}: some evidence was not read`] });
});

t.test('if a repeated read times out, the results of the previous read stay', async t => {
  const checks = { 'service/young': check(Service, '2026-01-01T11:59:50Z'), 'config/old': low(ConfigMap) };
  const { verdicts, results, end } = await limited(checks, { on: Service.id, atLook: 2 });
  t.same(verdicts, { 'config/old': 'fail', 'service/young': 'inconclusive' });
  t.match(results.find(({ check }) => check.id === 'service/young')?.findings, [{ state: 'unsettled' }]);
  t.same(end?.type === 'end' && end.absent, [`${message}: some evidence was not read`]);
});

t.test('a repeated read that fails with server errors is ignored', async t => {
  const checks = { 'service/young': check(Service, '2026-01-01T11:59:50Z'), 'service/old': low(Service) };
  const { verdicts, end, steps } = await limited(checks, { on: Service.id, atLook: 2, passes: true });
  t.same(verdicts, { 'service/old': 'fail', 'service/young': 'fail' });
  t.match(end, { exit: 1, absent: [] });
  t.ok(steps.filter(step => step === 'sleep').length > 1, 'it looked once more');
});

t.test('the time limit is paused during the wait for young problems', async t => {
  const checks = { 'service/young': check(Service, '2026-01-01T11:59:50Z') };
  const { verdicts, steps } = await limited(checks, { on: 'none', atLook: 1 });
  t.same(verdicts, { 'service/young': 'fail' });
  t.same(steps.slice(0, 4), ['pause', 'sleep', 'resume', 'pause']);
  t.equal(steps.at(-1), 'pause');
});
