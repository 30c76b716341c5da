import t, { type Test } from 'tap';
import { runScenario } from '../../src/scenarios/run-scenario.ts';
import type { BrokenCluster, Scenario } from '../../src/testing/define-scenario.ts';

/** A cluster that is as the steps leave it: `broken` decides what is found. */
function world(
  t: Test,
  options: { readonly blind?: boolean; readonly never?: boolean; readonly ending?: number; readonly fix?: object } = {},
): any {
  const calls: string[] = [];
  const state = { broken: false, looks: 0, earlier: [] as unknown[] };
  const kubectl = async (_: string, args: readonly string[], { input = '' } = {}): Promise<string> => {
    calls.push(`kubectl ${args.slice(2).join(' ')}${input ? ` < ${input.trim()}` : ''}`);
    const left = (options.ending ?? 0) - calls.filter(call => call.startsWith('kubectl get namespaces ')).length;
    if (args.includes('json')) return '{"items":[]}';
    return args.includes('namespaces') ? `Active${left >= 0 ? ' Terminating' : ''}` : '';
  };
  const exec = async (node: string, command: readonly string[]): Promise<any> => {
    calls.push(`${node}: ${command.at(-1)}`);
    if (command.at(-1) === 'mend') state.broken = false;
    return { stdout: 'done' };
  };
  const finding = { id: 'a', on: { kind: 'Node', name: 'c-worker' }, message: 'no', text: 'is not', fix: options.fix };
  const look = async (_: string, _scenario: unknown, { earlier }: any): Promise<any> => {
    state.earlier.push(earlier?.look);
    state.looks++;
    if (options.blind) throw new Error('connection refused');
    const found = state.broken && !options.never;
    const result = { check: { id: 'node/not-ready' }, verdict: found ? 'fail' : 'pass', gaps: [], undecided: [] };
    return {
      look: state.looks,
      results: [{ ...result, findings: found ? [finding] : [] }],
      causes: found ? [{ finding: 'a', explains: [] }] : [],
    };
  };
  const abort = new AbortController();
  t.teardown(() => abort.abort());
  const run = (scenario: Partial<Scenario>, files: object = {}, more: object = {}): Promise<any> =>
    runScenario(
      {
        name: 'it',
        imports: [],
        recording: '',
        digest: '',
        scenario: { title: 'it', fails: { 'node/not-ready': [{ on: 'Node <worker>', message: 'no' }] }, ...scenario },
        ...files,
      },
      { name: 'c', kubeconfig: '/nowhere' },
      {
        kind: { kubectl, exec } as any,
        runChecks: look,
        within: 0,
        registered: [],
        pending: {},
        grace: 0,
        signal: abort.signal,
        ...more,
      },
    );
  const turn = (broken: boolean) => async (): Promise<void> => {
    state.broken = broken;
  };
  const [breaks, mends] = [turn(true), turn(false)];
  return { calls, state, run, breaks, mends };
}

t.test('a scenario passes if the cluster is healthy, then broken, then repaired', async t => {
  const { run, breaks, mends, state } = world(t);
  const outcome = await run({ fault: breaks, repair: mends });
  t.notOk(outcome.failed);
  t.same(Object.keys(outcome.took), ['healthy', 'fault', 'repair']);
  t.equal(state.looks, 3);
  t.ok(outcome.broken, 'and what it was when broken is kept');
  t.same(state.earlier, [undefined, 1, 1], 'what was healthy is the history of what came after');
});

t.test('a complete command runs as printed, and must repair the cluster', async t => {
  const outcomeWith = async (fix: object) => {
    const w = world(t, { fix: { node: 'c-worker', ...fix } });
    let tests = 0;
    const { commands, failed } = await w.run({ fault: w.breaks, works: async () => ++tests, repair: w.mends });
    return { commands, tests, problems: failed?.problems };
  };
  t.same(await outcomeWith({ command: 'mend' }), { commands: ['mend'], tests: 1, problems: undefined });
  t.same(await outcomeWith({ command: 'mend <A>', inputs: ['A'] }), { commands: [], tests: 0, problems: undefined });
  t.match(await outcomeWith({ command: 'true' }), { problems: ['printed: true', /is fail/] });
});

t.test('a failed scenario reports its phase and the findings', async t => {
  const cases: readonly [string, any, (w: any) => Partial<Scenario>, string, RegExp][] = [
    [
      'a fault that breaks nothing',
      {},
      w => ({ fault: async () => {}, repair: w.mends }),
      'fault',
      /not found: node\/not-ready/,
    ],
    [
      'a fault that is not found',
      { never: true },
      w => ({ fault: w.breaks, repair: w.mends }),
      'fault',
      /not found: node\/not-ready/,
    ],
    [
      'a repair that repairs nothing',
      {},
      w => ({ fault: w.breaks, repair: async () => {} }),
      'repair',
      /is fail: Node c-worker: is not/,
    ],
    [
      'a cluster that is not healthy first',
      {},
      w => ({ healthy: w.breaks, fault: w.breaks, repair: w.mends }),
      'healthy',
      /is fail/,
    ],
    [
      'a step that throws',
      {},
      w => ({ fault: () => Promise.reject(new Error('no such file')), repair: w.mends }),
      'fault',
      /a step of fault failed: no such file/,
    ],
    [
      'a cluster that cannot be examined',
      { blind: true },
      w => ({ fault: w.breaks, repair: w.mends }),
      'healthy',
      /could not be examined: connection refused/,
    ],
  ];
  for (const [title, options, scenario, phase, problem] of cases) {
    const w = world(t, options);
    const { failed } = await w.run(scenario(w));
    t.equal(failed?.phase, phase, title);
    t.match(failed?.problems.join('\n'), problem, title);
  }
});

t.test('an existing cluster is repaired even if the fault was not found, and a temporary cluster is not', async t => {
  for (const isKept of [true, false]) {
    const w = world(t, { never: true });
    await w.run({ fault: w.breaks, repair: w.mends }, {}, { isKept });
    t.equal(w.state.broken, !isKept);
  }
});

t.test('if an existing cluster is not healthy after the first step, the repair undoes that step', async t => {
  const w = world(t);
  const { failed } = await w.run({ healthy: w.breaks, fault: w.breaks, repair: w.mends }, {}, { isKept: true });
  t.equal(failed?.phase, 'healthy');
  t.notOk(w.state.broken);
});

t.test('a signal interrupts a repair only on a temporary cluster', async t => {
  for (const isKept of [true, false]) {
    const w = world(t);
    const signal = new AbortController();
    const heard: boolean[] = [];
    const exec = async (_: string, _command: unknown, { signal }: any): Promise<any> => heard.push(signal.aborted);
    const repair = async ({ onNode }: BrokenCluster): Promise<void> => {
      signal.abort();
      await onNode('worker', 'true');
    };
    await w.run(
      { fault: w.breaks, repair },
      {},
      { isKept, kind: { kubectl: async () => '', exec }, signal: signal.signal },
    );
    t.same(heard, [!isKept]);
  }
});

t.test(
  'manifests are applied in the namespace of the scenario, and the repair deletes the objects of the fault',
  async t => {
    const w = world(t);
    const healthy = 'kind: Service\nmetadata: { name: cart }\nspec: { a: 1 }\n';
    const fault =
      'kind: Service\nmetadata: { name: cart }\nspec: { a: 2 }\n---\nkind: Pod\nmetadata: { name: extra }\n';
    // The manifests break it: the repair without a step takes back what they did.
    const outcome = await w.run({ fault: w.breaks }, { healthy, fault });
    t.equal(outcome.failed?.phase, 'repair', 'nothing mends it in this world');
    t.match(w.calls, [
      'kubectl get namespaces -o jsonpath={.items[*].status.phase}',
      'kubectl get namespace it --ignore-not-found -o jsonpath={.status.phase}',
      'kubectl create namespace it',
      'kubectl get serviceaccount default',
      `kubectl apply -f - < ${healthy.trim()}`,
      `kubectl apply -f - < ${fault.trim()}`,
      /^kubectl delete -f - --ignore-not-found --timeout=60s < \{"kind":"Pod"/,
      `kubectl apply -f - < ${healthy.trim()}`,
      'kubectl delete namespace it --ignore-not-found --wait=false',
    ]);
  },
);

t.test('a scenario waits until the namespaces of earlier scenarios are deleted', async t => {
  const w = world(t, { ending: 1 });
  await w.run({ fault: w.breaks, repair: w.mends });
  t.equal(w.calls.filter((call: string) => call.startsWith('kubectl get namespaces ')).length, 2);
});

t.test('steps act on Nodes by their short names', async t => {
  const w = world(t);
  await w.run({
    fault: ({ onNode }: BrokenCluster) => onNode('worker2', 'systemctl stop kubelet').then(w.breaks),
    repair: w.mends,
  });
  t.ok(w.calls.includes('c-worker2: systemctl stop kubelet'));
});
