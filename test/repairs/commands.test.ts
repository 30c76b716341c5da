import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { remedyOf } from '../../src/repairs/remedy.ts';
import { shellLine } from '../../src/repairs/shell-line.ts';
import {
  type Command,
  changeContainer,
  command,
  correctReferences,
  input,
  jsonPatch,
  misspelt,
  onNode,
  patch,
  type Repair,
  replaceInFile,
  restartPods,
  setImage,
} from '../../src/sdk/index.ts';

const web = { kind: 'Deployment', namespace: 'shop', name: 'web' };
const line = (built: Command | undefined, connection = {}) => built && shellLine(built, connection).line;

t.test('each argument is quoted once', async t => {
  for (const [built, expected] of [
    [
      command`kubectl label ${web} a=${"it's $(id)"}`,
      String.raw`kubectl label deployment/web -n shop 'a=it'\''s $(id)'`,
    ],
    [command`echo ${''} ${'=ls'} ${false} ${['a b', 'c']} ${-1}`, "echo '' '=ls' 'a b' c -1"],
    [command`kubectl create role ${'--kubeconfig=x'}`, 'kubectl create role <NAME>'],
    [command`echo ${'a\nb'} ${'--password=<redacted>'.slice(2)} ${'##vso[x]'}`, 'echo <VALUE> <VALUE> <VALUE>'],
    [
      command`kubectl get ${{ apiVersion: 'a.io/v1', kind: 'Zone', metadata: { name: 'x' } }}`,
      'kubectl get zone.a.io/x',
    ],
    [
      patch(web, { a: { input: 'x' }, b: undefined, c: [null] }),
      `kubectl patch deployment/web -n shop -p '{"a":{"input":"x"},"c":[null]}'`,
    ],
    [
      patch(web, { a: input('A'), b: input('B', 'number') }),
      `kubectl patch deployment/web -n shop -p '{"a":"'<A>'","b":'<B>'}'`,
    ],
    [
      jsonPatch(web, { op: 'remove', path: ['a/b', 0] }),
      `kubectl patch deployment/web -n shop --type=json -p '[{"op":"remove","path":"/a~1b/0"}]'`,
    ],
  ] as const)
    t.equal(line(built), expected);
  t.throws(() => command`echo "a ${'b'} c"`, /no quotes/);
});

t.test('each kubectl and helm gets the cluster of the run, except on a Node', async t => {
  const named = { kubeconfig: 'my file', context: 'staging' };
  const flags = "--kubeconfig 'my file' --context staging";
  t.equal(
    line(command`kubectl get ${'|'} | grep kubectl && kubectl exec a -- kubectl`, named),
    `kubectl get '|' ${flags} | grep kubectl && kubectl exec a ${flags} -- kubectl`,
  );
  t.equal(line(command`helm rollback a`, { context: 'b' }), 'helm rollback a --kube-context b');
  t.equal(line(onNode('a', command`kubectl get pods`), named), 'kubectl get pods');
});

t.test('a command with an input starts no program', async t => {
  for (const built of [command`touch ${input('FILE')}`, command`touch a=${input('FILE')} b`]) {
    const { line, inputs } = shellLine(built);
    t.same(inputs, ['FILE']);
    t.not(spawnSync('sh', ['-c', line], { cwd: t.testdir() }).status, 0);
  }
});

t.test('text in a file is replaced literally', async t => {
  const folder = t.testdir({ file: 'axb[0] a.b[0]|$\n' });
  const edit = line(replaceInFile('a', 'file', 'a.b[0]|$', '&\\1.|')) ?? '';
  t.match(edit, /^cp --backup=numbered file \/root\/ && sed /);
  spawnSync('sh', ['-c', edit.replace(/^.*? && /, '')], { cwd: folder });
  t.equal(readFileSync(join(folder, 'file'), 'utf8'), 'axb[0] &\\1.|\n');
});

const podOf = (kind?: string, name = 'web', spec: object = { containers: [{ name: 'web' }] }): any => ({
  kind: 'Pod',
  metadata: {
    name: 'web-0',
    namespace: 'shop',
    creationTimestamp: '2026-01-01T12:00:00Z',
    labels: { 'pod-template-hash': 'a' },
    ownerReferences: kind ? [{ kind, name, controller: true }] : [],
  },
  spec,
});

t.test('a change of Pods goes to the object that has their spec', async t => {
  const set = (pod: any) => line(setImage(pod, 'web', 'b:2').fix);
  t.equal(set(podOf('ReplicaSet', 'web-a')), 'kubectl set image deployment/web -n shop web=b:2');
  t.equal(
    set(podOf('StatefulSet')),
    'kubectl set image statefulset/web -n shop web=b:2 && kubectl delete pod/web-0 -n shop',
  );
  t.equal(
    set(podOf('Job', 'web-29454480')),
    'kubectl set image cronjob/web -n shop web=b:2 && kubectl delete job/web-29454480 -n shop',
  );
  t.equal(set(podOf()), 'kubectl set image pod/web-0 -n shop web=b:2');
  t.match(set(podOf('Job')), /^kubectl get job.web .*"selector":null.*"image":"b:2".* kubectl replace --force -f -$/);
  t.same([set(podOf('Node')), set(podOf('Cluster'))], [undefined, undefined]);
  const withInit = podOf(undefined, '', { initContainers: [{ name: 'web' }] });
  t.match(line(changeContainer(withInit, 'web', { args: null }).fix), '"initContainers":[{"name":"web","args":null}]');
  t.same(
    ['DaemonSet', 'StatefulSet'].map(kind => line(restartPods(podOf(kind)).fix)),
    ['kubectl rollout restart daemonset/web -n shop', 'kubectl delete pod/web-0 -n shop'],
  );
});

t.test('only the wrong references are corrected', async t => {
  const ref = (name: string, key: string) => ({ name: key, valueFrom: { secretKeyRef: { name, key } } });
  const pod = podOf('DaemonSet', 'web', {
    containers: [
      { name: 'web', env: [ref('a', 'X'), ref('a', 'Y'), ref('b', 'X')], envFrom: [{ secretRef: { name: 'a' } }] },
      { name: 'other' },
    ],
    volumes: [
      { name: 'v', secret: { secretName: 'a', items: [{ key: 'X', path: 'x' }] } },
      { name: 'w', configMap: { name: 'a' } },
    ],
  });
  const patchOf = (repair: Repair) => JSON.parse(line(repair.fix)?.split("'")[1] ?? '').spec.template.spec;
  t.strictSame(patchOf(correctReferences(pod, 'Secret', { name: 'a', key: 'X' }, { name: 'a', key: 'Z' })), {
    containers: [{ name: 'web', env: [{ name: 'X', valueFrom: { secretKeyRef: { name: 'a', key: 'Z' } } }] }],
    volumes: [{ name: 'v', secret: { secretName: 'a', items: [{ key: 'Z', path: 'x' }] } }],
  });
  t.strictSame(patchOf(correctReferences(pod, 'ConfigMap', { name: 'a' }, { name: 'c' })), {
    volumes: [{ name: 'w', configMap: { name: 'c' } }],
  });
});

t.test('a name is misspelt only if one other name is nearly the same', async t => {
  for (const [name, existing, expected] of [
    ['setings', ['settings', 'other'], 'settings'],
    ['wbe', ['web'], 'web'],
    ['log-level', ['LOG_LEVEL'], 'LOG_LEVEL'],
    ['cart-setinsg', ['cart-settings'], undefined],
    ['cart-setting', ['cart-settings', 'cart-setting_'], undefined],
    ['settings-v2', ['settings-v1'], undefined],
    ['cache-b', ['cache-a'], undefined],
    ['db', ['dc'], undefined],
    ['web', ['web'], undefined],
  ] as const)
    t.equal(misspelt(name, existing), expected, name);
});

t.test('the members of a finding', async t => {
  const remedy = (commands: Repair | undefined, isSuspected = false) =>
    remedyOf({ template: 'Correct {name}.', commands, data: { name: 'a;b' }, object: web, isSuspected });
  t.strictSame(remedy({ fix: command`kubectl delete ${web}` }), {
    fix: { command: 'kubectl delete deployment/web -n shop' },
    repair: 'kubectl delete deployment/web -n shop',
  });
  t.strictSame(remedy({ fix: command`kubectl delete ${web}` }, true), {
    advice: 'Correct a;b.',
    repair: "'Correct a;b.'",
  });
  t.strictSame(remedy({ fix: onNode('a', command`mv ${input('FILE')} b`), warning: 'Stops etcd.' }), {
    fix: { command: 'mv <FILE> b', node: 'a', inputs: ['FILE'], warning: 'Stops etcd.' },
    advice: 'Correct a;b.',
    repair: 'Stops etcd. On Node a: mv <FILE> b',
  });
  t.strictSame(remedy({ look: onNode('a', command`df`), advice: 'Look.' }), {
    look: 'df',
    lookNode: 'a',
    advice: 'Look.',
    repair: 'Look. On Node a: df',
  });
  t.strictSame(remedy(undefined), { advice: 'Correct a;b.', repair: "Correct 'a;b'." });
});
