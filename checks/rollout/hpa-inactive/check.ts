import { HorizontalPodAutoscaler, Pod } from 'kubefault/resources';
import { condition, defineCheck, describe, excerpt, podSpecOf } from 'kubefault/sdk';
import { excludedBy, involved, missingRequest, scalable, targetOf } from './facts.ts';
import { addRequest, correctTarget } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every HorizontalPodAutoscaler reads its metrics and can scale its target',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/#appendix-horizontal-pod-autoscaler-status-conditions',
  subject: HorizontalPodAutoscaler,
  ignores: ['being-deleted'],
  enriches: [...scalable, Pod],
  grace: '10m',
  messages: {
    cannotScale: {
      text: 'cannot scale {target}: {reason}: {words}',
      repair: 'Let scaleTargetRef name an object that exists and can be scaled.',
    },
    inactive: {
      text: 'cannot compute the replica count of {target}: {reason}: {words}',
      repair: 'Repair the metrics API, or correct the metrics of the HorizontalPodAutoscaler.',
    },
    ignored: {
      text: 'has no conditions: no controller has reconciled it, so {target} is not scaled',
      repair:
        'Start kube-controller-manager. If it runs, enable horizontal-pod-autoscaler-controller in its flag --controllers.',
    },
  },
  causedBy: {
    'capacity/metrics-api-unavailable': 'related',
    'control-plane/aggregated-api-unavailable': 'related',
    'workload/readiness-failing': 'related',
  },

  examine(autoscaler, { cannotTell, report }) {
    const { metadata, spec, status } = autoscaler;
    const able = condition(autoscaler, 'AbleToScale');
    const active = condition(autoscaler, 'ScalingActive');
    const failing = [able, active].find(found => found?.status === 'False' && found.reason !== 'ScalingDisabled');
    const isReconciled = (status?.conditions ?? []).length > 0;
    if (isReconciled && !failing) {
      const isDecided = [able, active].every(found => found?.status === 'True' || found?.status === 'False');
      return isDecided ? undefined : cannotTell('one of its conditions is not reported yet');
    }
    const { kind = 'its target', name = '' } = spec?.scaleTargetRef ?? {};
    const data = { target: `${kind} ${name}`.trim() };
    const related = (reader: Parameters<typeof involved>[1]) => involved(autoscaler, reader);
    if (!failing) return report('ignored', data, { since: metadata.creationTimestamp, related });
    const { reason = '(no reason)', message = '(no message)', lastTransitionTime: since } = failing;
    const words = { ...data, reason, words: excerpt(message) };
    const missing = missingRequest(message);
    report(failing === able ? 'cannotScale' : 'inactive', words, {
      since,
      notCausedBy: excludedBy(reason, message),
      related,
      fields: missing ? ['resources'] : [failing === able ? 'scaleTargetRef' : 'metrics'],
      repair: reader =>
        (failing === able ? correctTarget(autoscaler, reader) : missing && addRequest(autoscaler, missing, reader)) ?? {
          look: describe(autoscaler),
        },
    });
  },

  evidence: (autoscaler, { get }) => {
    const target = targetOf(autoscaler, { get });
    const containers = (target && podSpecOf(target)?.containers) ?? [];
    const bare = containers.filter(({ resources }) => !resources?.requests).map(({ name }) => name);
    return target ? [`containers without requests: ${bare.join(', ') || 'none'}`] : ['its target was not found'];
  },
});
