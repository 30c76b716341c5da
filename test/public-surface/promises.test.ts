import t from 'tap';
import { readPromises, surfaceOf } from './surface.ts';

const surface = await surfaceOf();

t.test('nothing that was promised to users is removed', async t => {
  const removed = readPromises().filter(line => !surface.has(line));
  t.same(
    removed,
    [],
    'keep each name as an alias. If a check stops reading a resource, add the resource to formerReads',
  );
});

t.test('everything that is public is listed', async t => {
  const promises = new Set(readPromises());
  t.same(
    [...surface].filter(line => !promises.has(line)),
    [],
    'npm run generate adds these lines',
  );
});

t.test('the file lists every kind of promise', async t => {
  const promises = new Set(readPromises());
  for (const line of [
    'export kubefault run',
    'export kubefault/sdk lastWords',
    'export kubefault/sdk/workloads PodMaker',
    'command snapshot create',
    'flag run --fail-on=never',
    'variable run KUBEFAULT_FAIL_ON',
    'reporter junit',
    'check workload/oom-killed',
    'message workload/oom-killed killed',
    'configuration .checks.node/kubelet-unhealthy.options.patience: duration',
    'waivers .waivers[].verdict=inconclusive',
    'waiver rollout/hpa-inactive of v1/Pod',
  ])
    t.ok(promises.has(line), line);
});
