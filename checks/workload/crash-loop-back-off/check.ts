import { PodLog } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import {
  asInLastSuccess,
  containerStatuses,
  containersWithoutState,
  crashLoopOf,
  defineCheck,
  describeEnd,
  fieldsOfProgram,
  ifSeen,
  lastLogLines,
  ofLastSuccess,
  programLacks,
  showLastRun,
} from 'kubefault/sdk';
import { crashesOnItsOwn } from './facts.ts';

/** Milliseconds. Many programs crash until the database or the Service that they need has started too. */
const timeToStart = 120_000;

export default defineCheck({
  version: 3,
  title: 'No container is in CrashLoopBackOff or crashes repeatedly',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: [PodLog, ...ofLastSuccess],
  grace: '2m',
  options: {
    flapWindow: {
      description: 'A container that has run for less than this after a crash is still in a crash loop',
      type: 'string',
      format: 'duration',
      default: '2m',
    },
  },
  messages: {
    backOff: 'container {container} is in CrashLoopBackOff after {restarts}, last exit code {exitCode}',
    flapping: 'container {container} is between two crashes after {restarts}, last exit code {exitCode}',
  },
  repair: 'Correct the error in the log of container {container}.',
  fields: fieldsOfProgram,
  causedBy: {
    ...programLacks,
    'workload/oom-killed': 'same-pod',
    'workload/container-start-error': 'same-pod',
    'workload/completes-under-restart-always': 'same-pod',
    'workload/probe-restarts-container': 'same-pod',
    'workload/container-port-conflict': 'same-pod',
    'workload/lifecycle-hook-failed': 'same-pod',
    'dns/coredns-loop-detected': 'same-pod',
    'dns/coredns-start-denied': 'same-pod',
    'kube-proxy/config-invalid': 'reference',
    'control-plane/component-not-ready': 'same-pod',
    'etcd/member-unhealthy': 'same-pod',
  },

  examine(pod, { cannotTell, list, older, options, report }) {
    for (const status of containerStatuses(pod)) {
      const loop = crashLoopOf(status, startedAt => older(startedAt, options.flapWindow));
      if (loop === 'unknown') cannotTell('a container has just restarted, and its last termination is not reported');
      else if (loop) {
        // The grace expires two minutes after the start of the Pod, however late the latest crash was.
        const sinceStart = Date.parse(loop.since ?? '') - Date.parse(pod.status?.startTime ?? '');
        const rest = Math.max(0, timeToStart - sinceStart) || 0;
        const grace = rest > 0 && ifSeen(() => crashesOnItsOwn(pod, status, { list })) ? 0 : rest;
        const { container } = loop.data;
        report(loop.message, loop.data, {
          key: container,
          since: loop.since,
          recurs: true,
          grace,
          repair: reader => ({
            ...ifSeen(() => asInLastSuccess(pod, container, ['image', 'command', 'args'], reader)),
            look: showLastRun(pod, container),
          }),
        });
      }
    }
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
  },

  *evidence(pod, reader) {
    yield `on Node ${pod.spec?.nodeName}`;
    yield* containerStatuses(pod).flatMap(describeEnd);
    yield* lastLogLines(pod, reader);
  },
});
