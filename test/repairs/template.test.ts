import t from 'tap';
import { filledCommand } from '../../src/repairs/template.ts';

const filled = (repair: string, value: string | number, name = 'a') =>
  filledCommand(repair, { value }, { kind: 'Role', namespace: 'shop', name });

t.test('a value is never searched for placeholders', async t => {
  t.equal(filled('kubectl create role {value}', '{object.name}', '$(id)'), "kubectl create role '{object.name}'");
  t.equal(filled('kubectl edit {object} {value}', 'b', '{value}'), "kubectl edit role/'{value}' -n shop b");
});

t.test('a value is quoted for its place', async t => {
  for (const [repair, value, expected] of [
    ['echo {value}', "it's $(id)", String.raw`echo 'it'\''s $(id)'`],
    ['echo {value}', 'a\u001b', "echo 'a\ufffd'"],
    ['echo {value}', '=ls', "echo '=ls'"],
    ['echo {value}', 'a\n b', "echo 'a b'"],
    [`echo '{"min":{value}}'`, '"50%"', `echo '{"min":"50%"}'`],
    [`echo '{value}'`, "'; id #", String.raw`echo ''\''; id #'`],
    ['echo "{value}"', '$(id)!', `echo ""'$(id)!'""`],
    [`echo "it's" {value}`, '$(id)', `echo "it's" '$(id)'`],
    ['Compare {value}.', 'Node a, Node b', 'Compare Node a, Node b.'],
    ['ip route  # between {value}', 'Node a, Node b', 'ip route  # between Node a, Node b'],
    ['Compare {value}.', 'a; id', "Compare 'a; id'."],
    ['If it stays: kubectl delete pod {value}', 'a b', "If it stays: kubectl delete pod 'a b'"],
    ['kubectl create role {value}', '--kubeconfig=/tmp/x', 'kubectl create role NAME'],
    ['kubectl scale --replicas {value}', -1, 'kubectl scale --replicas -1'],
    ['Remove {value}.', '--port', 'Remove --port.'],
  ] as const)
    t.equal(filled(repair, value), expected);
});

t.test('each kubectl and helm of a template gets the cluster of the run', async t => {
  const template = 'kubectl get {object} | kubectl apply -f - && helm history {value}';
  t.equal(
    filledCommand(template, { value: 'kubectl get' }, { kind: 'Node', name: 'a' }, { context: 'my lab' }),
    "kubectl --context 'my lab' get node/a | kubectl --context 'my lab' apply -f - && helm --kube-context 'my lab' history 'kubectl get'",
  );
});
