import t from 'tap';
import { PodLog, type PodLogKey, PodLogSample } from '../../src/documents/pod-log.ts';
import { DocumentTable } from '../../src/evidence/document-table.ts';
import { GapError } from '../../src/evidence/gap-error.ts';
import { anytime } from '../../src/evidence/interval.ts';
import type { Gap } from '../../src/results/gap.ts';

const key: PodLogKey = { namespace: 'shop', pod: 'a', container: 'web' };

/** What a check reads where this was answered. */
function read(text: string, more: object = {}): PodLog {
  const table = new DocumentTable();
  const want = { document: PodLog, key };
  table.add(want, { answer: { status: 200, text, ...more }, at: anytime });
  const { value, gap } = table.find(want) ?? {};
  if (gap) throw new GapError(gap);
  return value as PodLog;
}

/** The gap that is touched by looking. */
function gapIn(look: () => unknown): Gap | undefined {
  try {
    look();
    return undefined;
  } catch (error) {
    if (error instanceof GapError) return error.gap;
    throw error;
  }
}

t.test('a log that may be truncated gives its last lines, and does not count as complete', async t => {
  const log = read('one\ntwo\n', { cut: true });
  t.same(
    log.tail.map(({ text }) => text),
    ['one', 'two'],
  );
  t.match(
    gapIn(() => log.lines),
    { of: 'pods/log', key: 'shop/a/web', reason: 'truncated', detail: /only the last 2 lines .* were recorded/ },
  );
  t.equal(read('one\ntwo\n').lines.length, 2, 'one that was read in full shows all');
});

t.test('a log with more lines than requested is incomplete', async t => {
  const text = Array.from({ length: 2_000 }, (_, i) => `${i}\n`).join('');
  for (const cut of [true, false])
    t.match(
      gapIn(() => read(text, { cut }).lines),
      { reason: 'truncated' },
    );
});

t.test('in a log without timestamps, text that resembles a timestamp belongs to the line', async t => {
  const row = '2026-02-01T11:00:00Z started';
  t.match(read(`${row}\n`, { untimed: true }).lines, [{ at: undefined, text: row }]);
  t.match(read(`${row}\n`).lines, [{ at: '2026-02-01T11:00:00Z', text: 'started' }]);
});

t.test('a partly hidden line is never returned as text', async t => {
  for (const mask of ['***HIDDEN***', '***TOKEN_PASSWORD_A1B2C3***', '***TOKEN_GENERIC_0F0F0F***_2']) {
    const { tail, lines } = read(`fine\nlogin as ${mask} failed\n`, { hides: true });
    t.equal(tail[0]?.text, 'fine');
    t.match(
      gapIn(() => tail[1]?.text),
      { key: 'shop/a/web', reason: 'masked' },
      mask,
    );
    t.match(
      gapIn(() => lines.filter(({ text }) => text.includes('failed'))),
      { reason: 'masked' },
    );
    t.equal(
      read(`login as ${mask}\n`).tail[0]?.text,
      `login as ${mask}`,
      'where nothing is hidden, it is what was written',
    );
  }
  t.equal(read('a *** b ***\n', { hides: true }).tail[0]?.text, 'a *** b ***');
});

t.test('a lone surrogate in a name or a line does no harm', async t => {
  const half = '\ud83d';
  t.match(
    PodLog.request?.({ namespace: 'shop', pod: `a${half}`, container: half }),
    /^\/api\/v1\/namespaces\/shop\/pods\/a%EF%BF%BD\/log\?container=%EF%BF%BD&/,
  );
  t.same(read(`cut ${half}\nwhole 🐳\n`, { untimed: true }).lines, [
    { at: undefined, text: 'cut \ufffd' },
    { at: undefined, text: 'whole 🐳' },
  ]);
});

t.test('each kubelet message for a missing log is recognized', async t => {
  for (const text of [
    'previous terminated container "web" in pod "a" not found',
    'container "web" in pod "a" is waiting to start: ContainerCreating',
    'container "web" in pod "a" is not available',
    'container "web" in pod "a" is terminated',
  ])
    t.equal(PodLog.answers?.({ status: 400, text }), true, text);
  t.equal(PodLog.answers?.({ status: 400, text: 'a container name must be specified for pod a' }), false);
});

t.test('a sample has the last minutes of a log, without hidden lines', async t => {
  const table = new DocumentTable();
  const want = { document: PodLogSample, key };
  const text =
    '2026-02-01T08:00:00Z old\n2026-02-01T11:50:00Z one\n2026-02-01T11:59:00Z ***HIDDEN***\n2026-02-01T12:00:00Z two\n';
  table.add(want, { answer: { status: 200, text, hides: true }, at: anytime });
  t.match(table.find(want)?.value, [{ text: 'one' }, { text: 'two' }]);
  t.match(PodLogSample.request?.(key), /tailLines=500&sinceSeconds=900/);
});
