import { HorizontalPodAutoscaler } from 'kubefault/resources';
import { condition, defineCheck, latest } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'No HorizontalPodAutoscaler is limited by maxReplicas',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/#appendix-horizontal-pod-autoscaler-status-conditions',
  subject: HorizontalPodAutoscaler,
  ignores: ['being-deleted'],
  grace: '15m',
  messages: { atMaximum: 'is ScalingLimited (TooManyReplicas): {target} needs more than maxReplicas {maximum}' },
  repair: 'Raise maxReplicas if the Nodes have room. Otherwise lower the load, or raise the target of the metric.',
  fields: ['maxReplicas', 'target'],

  examine(autoscaler, { cannotTell, report, skip }) {
    const { spec, status } = autoscaler;
    const { maxReplicas = 0, minReplicas = 1, scaleTargetRef } = spec ?? {};
    if (minReplicas === maxReplicas) return skip('has equal minReplicas and maxReplicas');
    // The controller updates the condition ScalingLimited only if it has metrics.
    if (condition(autoscaler, 'ScalingActive')?.status === 'False') return skip('has ScalingActive=False');
    const limited = condition(autoscaler, 'ScalingLimited');
    if (!limited?.status || !limited.reason) return cannotTell('does not report the condition ScalingLimited');
    if (limited.status !== 'True' || limited.reason !== 'TooManyReplicas') return;
    // The condition does not get a new time when the minimum stops limiting the scaler and the maximum begins to.
    const since = latest([limited.lastTransitionTime, status?.lastScaleTime].flatMap(time => time ?? []));
    const target = `${scaleTargetRef?.kind ?? 'its target'} ${scaleTargetRef?.name ?? ''}`.trim();
    report(
      'atMaximum',
      { target, maximum: maxReplicas },
      { since, path: ['spec', 'maxReplicas'], repair: () => repairOf(autoscaler) },
    );
  },

  evidence: ({ spec, status }) =>
    (spec?.metrics ?? []).flatMap(({ resource }) => {
      const current = status?.currentMetrics?.find(metric => metric.resource?.name === resource?.name)?.resource
        ?.current;
      const desired = resource?.target?.averageUtilization;
      return resource && desired !== undefined
        ? [`${resource.name}: ${current?.averageUtilization ?? 'unknown'} % of the requests, target ${desired} %`]
        : [];
    }),
});
