import type { HorizontalPodAutoscaler } from 'kubefault/resources';
import { input, misspelt, ownerOf, patch, podSpecOf, type Reader, type Repair, setResource } from 'kubefault/sdk';
import { type MissingRequest, scalable, targetOf } from './facts.ts';

type Targets = Pick<Reader<(typeof scalable)[number]>, 'get' | 'list'>;

/** Corrects the name, the kind or the apiVersion of the target. Undefined: no workload is clearly meant. */
export function correctTarget(autoscaler: HorizontalPodAutoscaler, { list }: Targets): Repair | undefined {
  const { apiVersion = '', kind = '', name = '' } = autoscaler.spec?.scaleTargetRef ?? {};
  // The target can be a custom resource that has a workload of the same name.
  if (!/^(?:apps?\/|extensions\/|v1$|$)/.test(apiVersion)) return undefined;
  const all = scalable
    .flatMap(of => [...list(of, { namespace: autoscaler.metadata.namespace })])
    .filter(object => !ownerOf(object));
  const names = all.map(({ metadata }) => metadata.name);
  const meant = names.includes(name) ? name : misspelt(name, names);
  const named = all.filter(({ metadata }) => metadata.name === meant);
  const target = named.find(object => object.kind === kind) ?? named[0];
  if (!target || (target.kind === kind && meant === name && apiVersion === 'apps/v1')) return undefined;
  return {
    fix: patch(autoscaler, { spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: target.kind, name: meant } } }),
    warning: `The HorizontalPodAutoscaler then changes the replicas of ${target.kind} ${meant}.`,
  };
}

export function addRequest(
  autoscaler: HorizontalPodAutoscaler,
  { resource, container }: MissingRequest,
  reader: Targets,
): Repair | undefined {
  const target = targetOf(autoscaler, reader);
  const bare = target && podSpecOf(target)?.containers?.find(({ resources }) => !resources?.requests?.[resource]);
  const name = container ?? bare?.name;
  const advice = `Give each container of the target a ${resource} request.`;
  return target && name
    ? { ...setResource(target, name, resource, { request: input('REQUEST') }), advice }
    : { advice };
}
