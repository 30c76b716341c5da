import t from 'tap';
import builtin from '../../checks/index.ts';
import { deletes, shellLine } from '../../src/repairs/shell-line.ts';
import type { Message } from '../../src/sdk/check.ts';
import { findings, programsIn } from './built-repairs.ts';

const breaking = (breaks: (finding: (typeof findings)[number]) => unknown): readonly string[] => [
  ...new Set(findings.filter(breaks).map(({ name }) => name)),
];

const hasCommand =
  /#|\b(?:kubectl|helm|systemctl|journalctl|crictl|etcdctl) [a-z-]+ +[-<{a-z]*[/={<]|: (?:kubectl|helm|kubeadm|systemctl|etcdctl) /;

t.test('each message has advice, and advice has no command to paste', async t => {
  const isAdvice = (text = '') => /^[A-Z][^\n]*\.$/.test(text) && !hasCommand.test(text);
  const without = Object.entries(builtin.checks).flatMap(([id, { messages, repair }]) =>
    Object.entries(messages as Record<string, Message>).flatMap(([name, message]) =>
      isAdvice(message.repair ?? repair) ? [] : `${id} ${name}`,
    ),
  );
  t.same(without, []);
  t.same(
    breaking(({ repair, commands }) => !isAdvice(repair) || hasCommand.test(commands?.advice ?? '')),
    [],
  );
});

t.test('a command that deletes has a warning, and no suspected finding has such a command', async t => {
  t.ok(findings.some(({ commands }) => commands?.fix && deletes(commands.fix)));
  t.same(
    breaking(
      ({ commands, confidence }) =>
        commands?.fix && deletes(commands.fix) && (!commands.warning || confidence === 'suspected'),
    ),
    [],
  );
});

t.test('no command runs before a command that lacks an input', async t => {
  const lacksInputLater = ({ commands }: (typeof findings)[number]): boolean => {
    const words = commands?.fix?.words ?? [];
    const first = words.includes('&&') ? words.slice(0, words.indexOf('&&')) : words;
    return shellLine({ words }).inputs.length > 0 && shellLine({ words: first }).inputs.length === 0;
  };
  t.same(breaking(lacksInputLater), []);
});

/** Matches a program that only reads. */
const reads =
  /^(?:kubectl (?:api-resources|get|describe|logs|top|events|auth can-i|rollout (?:history|status)|.*--dry-run)|helm (?:history|status|get)|journalctl(?!.*--vacuum)|systemctl (?:status|cat|show)|crictl (?:ps|pods|logs|images|info)|kubeadm (?:certs check-expiration|upgrade plan)|openssl x509|ip (?:-\w+ )*(?:route|addr|link)(?: show.*)?$|iptables-save|sed -nE|cat|df|diff|du|find(?!.*-(?:delete|exec))|free|grep|head|ls|ps|sort|ss|tail|wc)\b/;

t.test('a look only reads, and a fix does more', async t => {
  const onlyReads = (words: any) =>
    programsIn<any>(words).every(
      words => reads.test(shellLine({ words }).line) && !words.includes('>') && !words.includes('>>'),
    );
  t.same(
    breaking(({ commands }) => commands?.look && !onlyReads(commands.look.words)),
    [],
  );
  t.same(
    breaking(({ commands }) => commands?.fix && onlyReads(commands.fix.words)),
    [],
  );
});

t.test('a command for another program than kubectl and helm names its Node', async t => {
  // Docker starts the Nodes of kind. echo gives a manifest to kubectl.
  const runsElsewhere = ({ words, node }: any) =>
    node === undefined && !['kubectl', 'helm', 'docker', 'echo'].includes(words[0]);
  t.same(
    breaking(({ commands }) => [commands?.fix, commands?.look].some(line => line && runsElsewhere(line))),
    [],
  );
});

t.test('no command names a Node as node/NAME for kubectl taint, which refuses that form', async t => {
  t.same(
    breaking(({ commands }) => commands?.fix && shellLine(commands.fix).line.includes('kubectl taint node/')),
    [],
  );
});
