import { PodDisruptionBudget } from 'kubefault/resources';
import {
  allowanceOf,
  budgeted,
  condition,
  defineCheck,
  describe,
  excerpt,
  formatBudget,
  formatReadiness,
  isInCrashLoop,
  isReady,
  mergePatch,
  podsNotRunning,
  podsUnder,
  type Repair,
} from 'kubefault/sdk';
import { suspectAmong, unhealthyAmong } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No PodDisruptionBudget blocks evictions because Pods are unhealthy or missing',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets',
  subject: PodDisruptionBudget,
  ignores: ['being-deleted'],
  reads: budgeted,
  grace: '10m',
  since: { condition: 'DisruptionAllowed' },
  messages: {
    exhausted: {
      text: 'currently allows no eviction: {healthy} of {wanted} Pods are healthy, and {desired} must be healthy{policy}',
      repair: 'Repair the Pods that are missing or not Ready.',
    },
    notCounted: 'allows no eviction, because the disruption controller cannot count its Pods (SyncFailed): {reason}',
  },
  repair: 'Set minAvailable to a whole number, or let the budget select only Pods whose controller can be scaled.',
  causedBy: {
    ...podsNotRunning('selector'),
    'workload/replica-creation-blocked': 'selector',
    'node/pods-stranded-on-lost-node': 'selector',
    'workload/replicas-unavailable': 'selector',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(budget, { cannotTell, get, list, older, report, skip }) {
    const { metadata, spec, status } = budget;
    const pods = podsUnder(budget, { list });
    if (pods.length === 0) return skip('selects no live Pod');
    const { reason, message = '' } = condition(budget, 'DisruptionAllowed') ?? {};
    const at = { related: unhealthyAmong(pods) };
    // If the controller cannot count the Pods, observedGeneration keeps its old value, or stays unset.
    if (reason === 'SyncFailed') {
      // An integer `minAvailable` counts all Pods, whatever controls them.
      const fix = mergePatch(budget, { spec: { minAvailable: pods.length - 1, maxUnavailable: null } });
      const warning = 'A drain can then evict one Pod at a time. The number does not follow the replicas.';
      return report('notCounted', { reason: excerpt(message) }, { ...at, repair: () => ({ fix, warning }) });
    }
    if (status?.expectedPods === undefined || (status.observedGeneration ?? 0) < (metadata.generation ?? 1))
      return cannotTell('the disruption controller has not updated its status');
    const { currentHealthy: healthy = 0, desiredHealthy: desired = 0, disruptionsAllowed = 0 } = status;
    if (disruptionsAllowed > 0) return;
    const { wanted, evictions } = allowanceOf(budget, pods, { get });
    if (evictions === 0) return skip('would allow no eviction even if all its Pods were healthy');
    const isLenient = spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow';
    const policy = isLenient ? '; Pods that are not Ready can still be evicted' : '';
    if (healthy >= wanted) return;
    const loops = pods.some(pod => !isReady(pod) && isInCrashLoop(pod, older));
    const data = { healthy, wanted, desired, policy };
    const repair = (): Repair => ({ look: describe(suspectAmong(pods) ?? budget) });
    report('exhausted', data, { ...at, repair, ...(loops && { grace: 0 }) });
  },

  evidence: (budget, { list }) => [formatBudget(budget), ...podsUnder(budget, { list }).map(formatReadiness)],
});
