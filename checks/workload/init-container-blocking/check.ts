import { PodLog } from 'kubefault/documents';
import { Pod, Service } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  describeEnd,
  excerpt,
  fieldsOfProgram,
  formatDuration,
  programLacks,
  servicesNeededBy,
  showLastRun,
  showLog,
} from 'kubefault/sdk';
import { blockingInit, problemOfInit } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'No Pod is stuck in Init because an init container fails or hangs',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-init-containers/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: [Service, PodLog],
  options: {
    maxInitDuration: {
      description: 'How long one init container may run',
      type: 'string',
      format: 'duration',
      default: '10m',
    },
  },
  messages: {
    failed: {
      text: 'is stuck in Init: init container {container} ({place}) terminated with {end}',
      repair: 'Correct the error in the log of init container {container}.',
    },
    runsTooLong: 'is stuck in Init: init container {container} ({place}) has run for more than {most}',
    notStarted: 'is stuck in Init: sidecar {container} ({place}) has not started within {most}',
  },
  repair: 'Find in the log what container {container} waits for, and repair that.',
  fields: fieldsOfProgram.filter(field => field !== 'containers'),
  causedBy: {
    'workload/pod-evicted': 'predecessor',
    ...programLacks,
    'service/no-ready-endpoints': 'related',
    'config/configmap-reference-broken': 'same-pod',
    'config/secret-reference-broken': 'same-pod',
    'workload/oom-killed': 'same-pod',
    'workload/container-start-error': 'same-pod',
    'workload/crash-loop-back-off': 'same-pod',
  },

  examine(pod, { cannotTell, older, options, report, skip }) {
    if (!pod.spec?.initContainers?.length) return skip('has no init containers');
    const allTerminated = (pod.status?.containerStatuses ?? []).every(({ state }) => state?.terminated);
    if (condition(pod, 'Initialized')?.status === 'True' && !allTerminated) return;
    const blocking = blockingInit(pod);
    if (blocking === 'unacknowledged') return skip('has no container status from a kubelet yet');
    if (!blocking) return;
    const problem = problemOfInit(pod, blocking, startedAt => older(startedAt, options.maxInitDuration));
    if (problem === 'unknown') return cannotTell('the state of an init container is not reported');
    if (!problem) return;
    const { name: container = '' } = blocking.container;
    const data = {
      container,
      place: blocking.place,
      end: problem.end,
      most: formatDuration(options.maxInitDuration),
    };
    const { message, since, grace } = problem;
    report(message, data, {
      key: container,
      since,
      recurs: message === 'failed',
      grace,
      repair: () => ({ look: message === 'failed' ? showLastRun(pod, container) : showLog(pod, container) }),
      related: reader => servicesNeededBy(pod, [blocking.container], reader),
    });
  },

  *evidence(pod, { read }) {
    const blocking = blockingInit(pod);
    if (typeof blocking !== 'object') return;
    yield `on Node ${pod.spec?.nodeName}`;
    const { name: container = '' } = blocking.container;
    if (blocking.status) yield* describeEnd(blocking.status);
    const { name, namespace = '' } = pod.metadata;
    const log = read(PodLog, { namespace, pod: name, container });
    yield* (log?.tail ?? []).slice(-5).map(({ text }) => excerpt(text));
  },
});
