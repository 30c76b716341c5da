import { spawnSync } from 'node:child_process';
import t from 'tap';
import { shellLine } from '../../../src/repairs/shell-line.ts';
import { findings, programsIn } from '../../repairs/built-repairs.ts';
import { needs } from '../needs.ts';

const commands = findings.flatMap(({ commands }) => [commands?.fix, commands?.look].flatMap(line => line ?? []));
const withInputs = (line: string): string => line.replace(/<[A-Z_]+>/g, '1');

t.test('sh parses each printed command', async t => {
  const lines = new Set(commands.map(command => withInputs(shellLine(command).line)));
  t.ok(lines.size > 300, `${lines.size} commands`);
  const { status, stderr } = spawnSync('sh', ['-n'], { input: [...lines].join('\n'), encoding: 'utf8' });
  t.same({ status, stderr }, { status: 0, stderr: '' });
});

/** With `--help`, the program parses its verbs and flags, and does nothing else. Returns its complaint. */
function complaintOf(program: string, args: readonly string[]): string | undefined {
  const env = { PATH: process.env['PATH'], KUBECONFIG: '/dev/null' };
  const { status, stdout, stderr } = spawnSync(program, [...args, '--help'], { env, encoding: 'utf8' });
  // For an unknown verb, the help of the verb above lists the known verbs.
  const lacksVerb = /^Available Commands:/m.test(stdout) && !args.includes('-f');
  return status === 0 && !lacksVerb ? undefined : `${program} ${args.join(' ')}: ${stderr}`;
}

for (const program of ['kubectl', 'helm', 'kubeadm'])
  t.test(`${program} knows the verbs and flags of each printed command`, async t => {
    if (spawnSync(program, ['--help']).error) return needs(t, program);
    const byShape = new Map<string, readonly string[]>();
    for (const [first, ...all] of commands.flatMap(({ words }) => programsIn(words))) {
      if (first !== program) continue;
      const words = all.includes('--') ? all.slice(0, all.indexOf('--')) : all;
      const args = words.map(word =>
        typeof word === 'string' ? word : word.parts.map(part => (typeof part === 'string' ? part : '1')).join(''),
      );
      const shape = args.map((arg, i) =>
        typeof words[i] === 'string' || arg.startsWith('-') ? arg.replace(/=.*/, '') : '',
      );
      byShape.set(shape.filter(Boolean).join(' '), args);
    }
    t.ok(byShape.size > 0);
    t.ok(complaintOf(program, ['version', '--typo']), 'an unknown flag is noticed');
    t.same(
      [...byShape.values()].flatMap(args => complaintOf(program, args) ?? []),
      [],
    );
  });
