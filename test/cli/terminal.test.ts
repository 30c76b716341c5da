import t from 'tap';
import { shorten, textTable, useColor } from '../../src/cli/terminal.ts';

t.test('columns are aligned for characters of any width', async t => {
  const rows = textTable([
    ['a', 'x'],
    ['日本語', 'y'],
    ['é🇩🇪', 'z'],
    ['e\u0301', 'w'],
  ]);
  t.same(rows, ['a       x', '日本語  y', 'é🇩🇪     z', 'e\u0301       w']);
  t.same(textTable([]), []);
  t.same(textTable([['a', '']]), ['a']);
});

t.test('a line is cut at the terminal width, between characters', async t => {
  t.equal(shorten('short', 10), 'short');
  t.equal(shorten('exactly ten', 11), 'exactly ten');
  t.equal(shorten('one too many', 11), 'one too ma…');
  t.equal(shorten('日本語日本語', 6), '日本…');
  t.equal(shorten('👩‍👩‍👧👩‍👩‍👧', 3), '👩‍👩‍👧…');
});

t.test('the colour flag overrides the environment, and the environment overrides the terminal', async t => {
  const names = ['NO_COLOR', 'FORCE_COLOR', 'TERM'] as const;
  const before = { ...process.env };
  t.teardown(() => {
    for (const name of names) delete process.env[name];
    Object.assign(process.env, before);
  });
  const colored = (
    flag: 'auto' | 'always' | 'never',
    env: Partial<Record<(typeof names)[number], string>>,
    isTTY: boolean,
  ): boolean => {
    for (const name of names) delete process.env[name];
    Object.assign(process.env, env);
    return useColor(flag, { isTTY });
  };
  t.equal(colored('auto', {}, true), true);
  t.equal(colored('auto', {}, false), false);
  t.equal(colored('auto', { TERM: 'dumb' }, true), false);
  t.equal(colored('auto', { NO_COLOR: '1' }, true), false);
  t.equal(colored('auto', { NO_COLOR: '', FORCE_COLOR: '1' }, false), true, 'an empty NO_COLOR says nothing');
  t.equal(colored('auto', { NO_COLOR: '1', FORCE_COLOR: '1' }, true), false);
  t.equal(colored('auto', { FORCE_COLOR: '0' }, false), false);
  t.equal(colored('always', { NO_COLOR: '1' }, false), true);
  t.equal(colored('never', { FORCE_COLOR: '1' }, true), false);
});
