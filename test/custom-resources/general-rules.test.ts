import t from 'tap';
import { decode } from '../../src/decoding/decode.ts';
import { toRecordedJson } from '../../src/decoding/hidden-values.ts';
import { generalHealthOf } from '../../src/sdk/custom-resources/general-rules.ts';
import { customResource } from '../../src/sdk/custom-resources/resources.ts';
import { parseRule } from '../../src/sdk/custom-resources/rule.ts';

const resource = customResource({ group: 'example.com', version: 'v1', kind: 'Queue', namespaced: false }, undefined);
const queue = (fields: object) => decode(resource, { metadata: { name: 'a', generation: 2 }, ...fields });
/** `Ready=False/Timeout` is a type, a status and a reason. */
const conditions = (...texts: string[]) => ({
  conditions: texts.map(text => text.split(/[=/]/)).map(([type, status, reason]) => ({ type, status, reason })),
});

t.test('the general rules name the field that reports a failure', async t => {
  const rows: [status: unknown, expected: string, spec?: object][] = [
    [conditions('Ready=False'), 'Ready'],
    [conditions('Ready=True', 'Synced=False'), 'Synced'],
    [conditions('Ready=True', 'FetchFailed=True'), 'FetchFailed'],
    [conditions('NotReady=True'), 'NotReady'],
    [conditions('Ready=Unknown/ReconcileError'), 'Ready'],
    [conditions('Ready=True', 'Progressing=False/ProgressDeadlineExceeded'), 'Progressing'],
    [conditions('BackupSucceeded=False'), 'BackupSucceeded'],
    [{ conditions: [{ type: 'Ready', status: false }] }, 'Ready'],
    [{ clusterState: 'ConfigError' }, 'status.clusterState'],
    [{ phase: 'installfailed' }, 'status.phase'],
    [
      {
        shards: [
          { name: 'a', health: 'green' },
          { name: 'b', health: 'red' },
        ],
      },
      'status.shards[b].health',
    ],
    [{ parents: [conditions('Accepted=False')] }, 'status.parents[0] Accepted'],
    [{ error: { message: 'no disk' } }, 'status.error'],
    [{ ready: false }, 'status.ready'],
    [{ readyReplicas: 0 }, 'status.readyReplicas', { replicas: 2 }],

    [
      conditions('Ready=True', 'BackupConfigured=False', 'Degraded=False', 'NoErrors=True', 'FailureDomainsReady=True'),
      'healthy',
    ],
    [conditions('Ready=False', 'Ready=True'), 'healthy'],
    [conditions('Available=True', 'MonitoringReady=False/Disabled'), 'healthy'],
    [{ phase: 'Completed', ...conditions('Ready=False') }, 'healthy'],
    [{ phase: 'Running', history: [{ phase: 'Failed' }], previousState: 'Failed' }, 'healthy'],
    [conditions('Ready=False'), 'paused', { suspend: true }],
    [conditions('Ready=False'), 'paused', { replicas: 0 }],
    [{ job: { state: 'SUSPENDED' }, managerStatus: 'MISSING' }, 'paused'],

    [undefined, 'no-status'],
    ['a text', 'no-status'],
    [{ phase: 'Failover' }, 'not-understood'],
    [{ parents: [{ conditions: [{ type: 'Accepted', status: 'False', observedGeneration: 1 }] }] }, 'not-understood'],
    [{ conditions: [null, 7, {}, { type: { a: 1 }, status: [] }], phase: { a: [] }, state: 3 }, 'not-understood'],
    [{ conditions: 'fine' }, 'not-understood'],
  ];
  for (const [status, expected, spec] of rows) {
    const health = generalHealthOf(queue({ spec, status: structuredClone(status) }));
    t.equal(typeof health === 'string' ? health : health.name, expected, JSON.stringify(status));
  }
});

t.test('an unknown object keeps only the fields that the rules read', async t => {
  const object = queue({
    metadata: { name: 'a', annotations: { note: 'planted' } },
    data: 'planted',
    spec: { env: [{ name: 'A', value: 'planted' }], users: { planted: 'planted' }, replicas: { a: 'planted' } },
    status: {
      phase: 'Failed',
      message: 'no disk',
      outputs: { planted: 'planted', message: 'planted' },
      state: `planted${' '.repeat(200)}`,
      backend: { health: 'red', address: 'planted' },
      conditions: [{ type: 'Ready', status: 'False', details: 'planted' }],
    },
  });
  const recorded = toRecordedJson(object, new Set());
  t.notMatch(recorded, 'planted');
  t.match(JSON.parse(recorded).status, { phase: 'Failed', message: 'no disk', backend: { health: 'red' } });
  t.throws(() => object.spec.env, { name: 'GapError' });
});

t.test('a text that is no rule is refused', async t => {
  for (const text of [
    '',
    'phase=Failed',
    'Ready==False',
    'Ready=',
    'Ready=False for 2d',
    'status.a<soon',
    'status.a>1',
    'Ready=False or Synced=False',
    'Ready=False for ever',
    '!Ready=True',
  ])
    t.equal(parseRule(text), undefined, text);
});
