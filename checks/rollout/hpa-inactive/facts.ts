import { Deployment, type HorizontalPodAutoscaler, type Pod, ReplicaSet, StatefulSet } from 'kubefault/resources';
import { livePodsOf, type Reader, type Ref, toRef } from 'kubefault/sdk';

const metricKinds = ['capacity/metrics-api-unavailable', 'control-plane/aggregated-api-unavailable'];
const pods = ['workload/readiness-failing'];

/** The checks that cannot explain why an autoscaler does not scale, because its condition names another problem. */
export function excludedBy(reason: string, message: string): readonly string[] {
  if (/unable to fetch metrics/.test(message)) return pods;
  if (/did not receive metrics|might be unready/.test(message)) return metricKinds;
  // These errors come from the spec: a wrong target, a wrong selector, or a container without requests.
  const isOfSpec =
    /^(FailedGetScale|InvalidSelector|AmbiguousSelector)$/.test(reason) || /missing request for/.test(message);
  return isOfSpec ? [...metricKinds, ...pods] : [];
}

/** The request that a container lacks: `missing request for cpu in container web of Pod web-1`. */
export function missingRequest(message: string): MissingRequest | undefined {
  const [, resource, container] = /missing request for ([\w-]+)(?: in container ([\w-]+))?/.exec(message) ?? [];
  return resource === undefined ? undefined : { resource, container };
}

export interface MissingRequest {
  readonly resource: string;
  /** Undefined: the controller is too old to name the container. */
  readonly container: string | undefined;
}

/** The APIServices that can serve each type of metric. */
const apis: Readonly<Record<string, readonly string[]>> = {
  Resource: ['v1.metrics.k8s.io', 'v1beta1.metrics.k8s.io'],
  ContainerResource: ['v1.metrics.k8s.io', 'v1beta1.metrics.k8s.io'],
  Pods: ['v1beta2.custom.metrics.k8s.io', 'v1beta1.custom.metrics.k8s.io'],
  Object: ['v1beta2.custom.metrics.k8s.io', 'v1beta1.custom.metrics.k8s.io'],
  External: ['v1beta1.external.metrics.k8s.io'],
};

/**
 * The names of the APIServices that may serve the metrics of a HorizontalPodAutoscaler. If its spec lists no metrics,
 * the HorizontalPodAutoscaler uses the CPU.
 * https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#support-for-metrics-apis
 */
const metricApis = ({ spec }: HorizontalPodAutoscaler): readonly string[] => {
  const types = spec?.metrics?.length ? spec.metrics.map(({ type = '' }) => type) : ['Resource'];
  return [...new Set(types.flatMap(type => apis[type] ?? []))];
};

/** The targets that this check can read. Any other resource with a scale subresource can also be a target. */
export const scalable = [Deployment, StatefulSet, ReplicaSet] as const;

/** The object that a HorizontalPodAutoscaler scales. Undefined: the object is missing, or its kind is not read. */
export function targetOf(
  { metadata: { namespace }, spec }: HorizontalPodAutoscaler,
  { get }: Pick<Reader<(typeof scalable)[number]>, 'get'>,
): Deployment | StatefulSet | ReplicaSet | undefined {
  const { kind = '', name = '' } = spec?.scaleTargetRef ?? {};
  const of = scalable.find(({ id }) => id.endsWith(`/${kind}`));
  return of && get(of, { namespace, name });
}

/** Names the related objects: the target, the APIServices of the metrics, and up to 20 Pods of the target. */
export function* involved(
  autoscaler: HorizontalPodAutoscaler,
  { get, list }: Pick<Reader<(typeof scalable)[number] | typeof Pod>, 'get' | 'list'>,
): Generator<Ref> {
  const { kind = 'its target', name = '' } = autoscaler.spec?.scaleTargetRef ?? {};
  yield { kind, namespace: autoscaler.metadata.namespace, name };
  yield* metricApis(autoscaler).map(service => ({ kind: 'APIService', name: service }));
  const target = targetOf(autoscaler, { get });
  if (target) yield* livePodsOf(target, { list }).slice(0, 20).map(toRef);
}
