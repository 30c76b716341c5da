import { EventsOf } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  containerStatuses,
  containersWithoutState,
  defineCheck,
  describeEnd,
  fieldsOfSettings,
  ofLastSuccess,
  plural,
} from 'kubefault/sdk';
import { hasKnownState, memoryLimitOf, oomKillOf, refusalOf, refusalOfSandbox } from './facts.ts';
import { moreMemory } from './repair.ts';

export default defineCheck({
  version: 3,
  title: 'No container was OOMKilled',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#my-container-is-terminated',
  subject: Pod,
  ignores: ['being-deleted'],
  documents: [EventsOf],
  enriches: ofLastSuccess,
  options: {
    window: { description: 'An older OOM kill does not count', type: 'string', format: 'duration', default: '24h' },
  },
  messages: {
    killed: 'container {container} was OOMKilled at {at}, and {limit}',
    killedAgain: {
      text: 'container {container} was OOMKilled again at {at}, and {limit}',
      severity: 'high',
    },
    down: {
      text: 'container {container} was OOMKilled at {at} and is not running, and {limit}',
      severity: 'high',
    },
    podFailed: {
      text: 'container {container} was OOMKilled at {at}, so its Pod failed, and {limit}',
      repair:
        'Raise the memory limit of container {container} in the manifest. If the work is still wanted, create the Job or the Pod again.',
    },
    refused: {
      text: 'container {container} was OOMKilled before it could start, and {limit}',
      severity: 'high',
    },
    sandboxRefused: {
      text: 'was OOMKilled before any container could start: its memory limits are too low',
      severity: 'high',
      repair: 'Raise the memory limits of the containers. A limit without a unit counts bytes.',
    },
  },
  repair: 'Raise the memory limit of container {container}, or let the program use less memory.',
  fields: ['resources', 'container.image', ...fieldsOfSettings],
  causedBy: { 'dns/coredns-memory-undersized': 'owner', 'node/system-oom': 'same-node' },

  examine(pod, { cannotTell, older, options, read, report, skip }) {
    const { phase } = pod.status ?? {};
    if (phase === 'Succeeded') return skip('has succeeded');
    const isPast = (time: string): boolean => older(time, options.window);
    let isKilled = false;
    for (const status of containerStatuses(pod)) {
      const { name: container = '' } = status;
      const kill = oomKillOf(status, isPast, pod);
      const refusal = refusalOf(status, isPast);
      const found = typeof kill === 'object' ? kill : refusal && { message: 'refused' as const, at: refusal.at };
      if (found) {
        const data = { container, at: found.at ?? 'an unknown time', limit: memoryLimitOf(pod, container) };
        const message = phase === 'Failed' ? 'podFailed' : found.message;
        report(message, data, {
          key: container,
          since: found.at,
          recurs: true,
          repair: reader => moreMemory(pod, container, reader),
        });
        isKilled = true;
      } else if (phase === 'Failed' ? !hasKnownState(status) : kill === 'unknown')
        cannotTell('the termination reason of a container is not reported');
    }
    if (phase === 'Failed') return isKilled ? undefined : skip('has failed for another reason');
    if (containersWithoutState(pod).length > 0) return cannotTell('the state of a container is not reported');
    if (refusalOfSandbox(pod, { read }))
      report('sandboxRefused', {}, { fields: ['resources'], repair: reader => moreMemory(pod, undefined, reader) });
  },

  *evidence(pod) {
    yield `on Node ${pod.spec?.nodeName}`;
    const { initContainers = [], containers = [] } = pod.spec ?? {};
    for (const status of containerStatuses(pod)) {
      if (!oomKillOf(status, () => false, pod) && !refusalOf(status, () => false)) continue;
      const found = [...initContainers, ...containers].find(({ name }) => name === status.name);
      yield* describeEnd(status);
      yield `memory request ${found?.resources?.requests?.['memory'] ?? '(none)'}, ${plural(status.restartCount ?? 0, 'restart')}`;
    }
  },
});
