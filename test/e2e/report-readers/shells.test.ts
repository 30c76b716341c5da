import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import t, { type Test } from 'tap';
import { remedyOf } from '../../../src/repairs/remedy.ts';
import { filledCommand, placeholder } from '../../../src/repairs/template.ts';
import { oneLine } from '../../../src/reporters/untrusted.ts';
import { reportedRepair } from '../../../src/runner/repair.ts';
import type { Messages } from '../../../src/sdk/check.ts';
import { commands, examinePoisoned, marker } from '../../reporters/hostile-findings.ts';
import { needs } from '../needs.ts';

const checks = await examinePoisoned(2);
const reported = checks.flatMap(({ examinations }) => examinations.flatMap(({ reported }) => reported));
const templates = new Set(
  [...checks.flatMap(({ check }) => [check, ...Object.values(check.messages as Messages)]), ...reported].flatMap(
    owner => (typeof owner === 'string' ? [] : (owner.repair ?? [])),
  ),
);

function filled(repair: string, value: string): string {
  const data = Object.fromEntries([...repair.matchAll(placeholder)].map(([, key]) => [key, value]));
  return filledCommand(repair, data, { kind: 'Pod', namespace: value, name: value });
}

/** Each repair as JSON has it, and as the console prints it. */
const repairs = [
  ...new Set(
    [
      ...reported
        .map(finding => remedyOf(reportedRepair(finding)))
        .flatMap(({ fix, look = '', repair = '' }) => [fix?.command ?? '', look, repair]),
      ...[...templates].flatMap(template => commands.map(command => filled(template, command))),
    ].flatMap(repair => (repair.includes(marker) ? [repair, oneLine(repair)] : [])),
  ),
];

/**
 * Keeps a line from acting on this machine, and leaves its quotes alone. Without a slash, a line can name no program
 * and no file outside of its folder. The builtins that reach further get other names.
 */
const defused = (line: string): string =>
  line
    .replaceAll('/', '_')
    .replace(/\b(?:kill|cd|chdir|pushd|exec|exit|command|builtin|source|enable|hash|suspend|PATH|path)\b/g, 'no_$&');

/** Runs the lines in an empty folder, with no program on the `PATH`. Returns the lines that created a marker. */
function obeyedLines(t: Test, shell: string, lines: readonly string[]): readonly string[] {
  const folder = t.testdir({ empty: {} });
  const isZsh = shell.endsWith('zsh');
  const safe = lines.map(defused);
  // A stub succeeds, so that the command after `&&` runs too.
  const programs = new Set(safe.flatMap(line => line.match(/(?<=^|&& )[A-Za-z]\w+(?= )/g) ?? []));
  const script = [
    ...[...programs].map(program => `${program}() { :; }`),
    ...safe.map((line, i) => {
      // zsh has no comments on its command line.
      const pasted = (isZsh ? line.replaceAll('  # ', '  \\# ') : line).replaceAll(marker, `${marker}${i}`);
      // With `command`, sh goes on after a syntax error.
      return `${isZsh ? '' : 'command '}eval '${pasted.replaceAll("'", `'\\''`)}'`;
    }),
    ':>finished',
  ];
  writeFileSync(join(folder, 'script'), script.join('\n'));
  const env = { PATH: join(folder, 'empty'), HOME: folder };
  spawnSync(shell, [...(isZsh ? ['-f'] : []), 'script'], { cwd: folder, env, stdio: 'ignore', timeout: 120_000 });
  const files = readdirSync(folder);
  t.ok(files.includes('finished'), 'the shell reaches the last line');
  const numbers = new Set(files.map(file => new RegExp(`^${marker}(\\d+)`).exec(file)?.[1]));
  return lines.filter((_, i) => numbers.has(String(i)));
}

for (const name of ['sh', 'bash', 'zsh'])
  t.test(`${name} takes hostile values in repairs as text`, async t => {
    const paths = (process.env['PATH'] ?? '').split(delimiter).map(folder => join(folder, name));
    const shell = paths.find(path => existsSync(path));
    if (!shell) return needs(t, name);
    t.ok(repairs.length > 3000, `${repairs.length} repairs`);
    const unquoted = commands.slice(0, 4).map(command => `kubectl get pod ${command}`);
    t.same(obeyedLines(t, shell, [...unquoted, ...repairs]).slice(0, 8), unquoted, 'only unquoted values run');
  });
