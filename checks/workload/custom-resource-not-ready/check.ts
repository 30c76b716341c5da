import { command, defineCheck, describe, earliest, lastWritten, type Repair } from 'kubefault/sdk';
import { type AddOnObject, addOns, partsOf, problemsOf } from './facts.ts';

const showControllers = (): Repair => ({ look: command`kubectl get deployments,statefulsets -A` });

export default defineCheck({
  version: 1,
  title: 'Every object of Argo CD, Flux, cert-manager and the Gateway API is ready',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/',
  subject: addOns,
  ignores: ['being-deleted'],
  grace: '10m',
  messages: {
    notReady: 'is not ready: {problem}',
    ignored: {
      text: 'has no status, because no controller has reconciled it',
      repair: 'Start or repair the controller for {kind} objects.',
    },
    behind: {
      text: 'is at generation {generation}, but its observedGeneration is {observed}',
      severity: 'low',
      repair: 'Correct the error in the log of the controller for {kind} objects.',
    },
  },
  repair: 'Correct the problem that the conditions and the events of the object name.',
  causedBy: {
    'workload/replicas-unavailable': 'related',
    'workload/daemonset-unavailable': 'related',
    'workload/job-failed': 'related',
    'rollout/progress-deadline-exceeded': 'related',
    'service/no-ready-endpoints': 'related',
  },

  examine(object: AddOnObject, { cannotTell, report, skip }) {
    const { kind, metadata, spec, status } = object;
    if (spec?.suspend) return skip('is suspended');
    if (!status?.conditions?.length && !status?.health && !status?.operationState)
      return report('ignored', { kind }, { since: metadata.creationTimestamp, repair: showControllers });
    if (kind === 'Application' && !status?.health?.status) return cannotTell('reports no health status');
    const problems = problemsOf(object);
    if (problems.length > 0)
      return report(
        'notReady',
        { problem: problems.map(({ text }) => text).join('; ') },
        {
          since: earliest(problems.flatMap(problem => problem.since ?? [])),
          related: partsOf(object),
          repair: () => ({ look: describe(object) }),
        },
      );
    const { generation = 0 } = metadata;
    const observed = status?.observedGeneration ?? generation;
    if (observed < generation)
      report(
        'behind',
        { kind, generation, observed },
        { since: lastWritten(metadata, 'spec'), repair: showControllers },
      );
  },
});
