import type { HorizontalPodAutoscaler } from 'kubefault/resources';
import { appliedSpecOf, input, parseQuantity, patch, type Repair } from 'kubefault/sdk';

type Spec = NonNullable<HorizontalPodAutoscaler['spec']>;
type Metric = NonNullable<Spec['metrics']>[number];
type Value = Partial<Record<(typeof measures)[number], string | number | undefined>>;

const sources = ['resource', 'containerResource', 'pods', 'object', 'external'] as const;
const measures = ['averageUtilization', 'averageValue', 'value'] as const;

/** If the load needs more than this many times maxReplicas, the metric or its target is probably wrong. */
const mostGrowth = 10;

/** Raises maxReplicas to what the metrics ask for. A changed target gets no number, so that the report offers its undo. */
export function repairOf(autoscaler: HorizontalPodAutoscaler): Repair {
  const { maxReplicas = 0, metrics = [] } = autoscaler.spec ?? {};
  const applied = appliedSpecOf(autoscaler);
  const hasOtherTarget = applied?.metrics?.some((metric, i) => ratio(targetOf(metric), targetOf(metrics[i])) > 1);
  const needed = neededReplicas(autoscaler);
  const isPlausible = !hasOtherTarget && needed > maxReplicas && needed <= maxReplicas * mostGrowth;
  const earlier = applied?.maxReplicas ?? 0;
  const raised = earlier > maxReplicas ? earlier : isPlausible ? needed : input('NUMBER', 'number');
  const warning = 'Starts more Pods. The Nodes and the quota must have room for them.';
  return { fix: patch(autoscaler, { spec: { maxReplicas: raised } }), warning };
}

/** https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#algorithm-details */
function neededReplicas({ spec, status }: HorizontalPodAutoscaler): number {
  // The controller writes the status of each metric at the index of the metric.
  const ratios = (spec?.metrics ?? []).map((metric, i) =>
    ratio(sources.map(source => status?.currentMetrics?.[i]?.[source]?.current).find(Boolean), targetOf(metric)),
  );
  return Math.ceil(Math.max(0, ...ratios) * (status?.currentReplicas ?? 0));
}

const targetOf = (metric: Metric | undefined): Value | undefined =>
  sources.map(source => metric?.[source]?.target).find(Boolean);

/** 0: the values cannot be compared. */
function ratio(value: Value | undefined, target: Value | undefined): number {
  const measure = measures.find(name => target?.[name] !== undefined) ?? 'value';
  const [found = 0, wanted = 0] = [value, target].map(of => Number(parseQuantity(String(of?.[measure])) ?? 0));
  return wanted > 0 ? found / wanted : 0;
}
