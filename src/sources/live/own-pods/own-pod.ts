import { networkInterfaces } from 'node:os';
import type { ProbePlaces } from '../../../documents/network-probes.ts';
import type { ProbeTask } from '../../../documents/probe-task.ts';
import type { Node, Pod } from '../../../resources/index.ts';
import { ApiFailure } from '../api-failure.ts';
import { answer } from './prober.ts';

/**
 * Tests the network from the Pod in which this process runs. No other Pod is created.
 *
 * @throws ApiFailure if the task needs another Pod
 */
export async function testFromOwnPod(task: ProbeTask, nodes: readonly Node[], pods: readonly Pod[]): Promise<object> {
  if (task.task === 'question') return await answer(task.question);
  if (task.task === 'isolated')
    throw new ApiFailure('not-served', 'only the Pod of this run tests the network', {
      remedy: 'with --probe-image IMAGE, additional Pods are started',
    });
  const own = Object.values(networkInterfaces()).flatMap(found => (found ?? []).map(({ address }) => address));
  const pod = pods.find(({ status }) => own.includes(status?.podIP ?? ''));
  if (!pod) throw new ApiFailure('not-served', 'the Pod of this run is not among the Pods that were read');
  const { spec, status } = pod;
  return {
    places: [{ node: spec?.nodeName ?? '', address: status?.podIP ?? '' }],
    failed: [],
    nodes: nodes.length,
  } satisfies ProbePlaces;
}
