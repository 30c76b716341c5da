import { Node, Pod } from 'kubefault/resources';
import { condition, containerStatuses, containersWithoutState, defineCheck, later, ofLastSuccess } from 'kubefault/sdk';
import { linesOfStart, startErrorOf } from './facts.ts';
import { fieldsOf, repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'No container has a CreateContainerError, CreateContainerConfigError, RunContainerError or StartError',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: [Node, ...ofLastSuccess],
  grace: '1m',
  messages: {
    notCreated: 'container {container} cannot be created: {problem}',
    notStarted: 'container {container} cannot be started: {problem}',
  },
  repair: 'Correct the command, the user, the mounts or the image of container {container}.',
  causedBy: {
    'workload/oom-killed': 'same-pod',
    'config/resource-field-ref-unknown-container': 'same-pod',
    'config/configmap-reference-broken': 'same-pod',
    'config/mounted-file-missing': 'same-pod',
    'config/secret-reference-broken': 'same-pod',
    'kube-proxy/daemonset-spec-invalid': 'owner',
    'node/container-runtime-down': 'same-node',
  },

  examine(pod, { cannotTell, report, skip }) {
    const initialized = condition(pod, 'Initialized');
    const isApplication = (name: string): boolean =>
      (pod.status?.containerStatuses ?? []).some(status => status.name === name);
    let [found, lacksConfig] = [false, false];
    for (const status of containerStatuses(pod)) {
      const error = startErrorOf(status);
      if (error === 'config') lacksConfig = true;
      if (error === 'unknown') cannotTell('the last termination of a container is not reported');
      if (typeof error !== 'object') continue;
      found = true;
      const { name: container = '' } = status;
      // ContainersReady is False since the kubelet acknowledged the Pod. Application containers start only after the
      // init containers, so the completion of the init containers counts, too.
      const done = isApplication(container) && initialized?.status === 'True' ? [initialized.lastTransitionTime] : [];
      const since = later(condition(pod, 'ContainersReady')?.lastTransitionTime, ...done);
      // An earlier OOM kill does not explain a start error that has another cause.
      const notCausedBy = error.problem.includes('memory') ? [] : ['workload/oom-killed'];
      report(
        error.message,
        { container, problem: error.problem },
        {
          key: container,
          since,
          notCausedBy,
          fields: fieldsOf(error.problem),
          repair: reader => repairOf(pod, container, error.problem, reader),
        },
      );
    }
    if (containersWithoutState(pod).length > 0) return cannotTell('the state of a container is not reported');
    if (lacksConfig && !found) skip('waits for a missing ConfigMap or Secret, which has its own check');
  },

  evidence: linesOfStart,
});
