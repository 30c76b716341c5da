import type { V1DaemonSet, V1Deployment, V1Job, V1ReplicaSet, V1StatefulSet } from '@kubernetes/client-node';
import { ownerOf } from './owner-of.ts';
import { podReferences } from './pod-references.ts';
import { podSpecMasks } from './pod-spec-masks.ts';
import type { Resource } from './resource.ts';
import type { KubeObject } from './wire.ts';

export type Deployment = KubeObject<'Deployment', V1Deployment>;
export type DaemonSet = KubeObject<'DaemonSet', V1DaemonSet>;
export type StatefulSet = KubeObject<'StatefulSet', V1StatefulSet>;
export type ReplicaSet = KubeObject<'ReplicaSet', V1ReplicaSet>;
export type Job = KubeObject<'Job', V1Job>;

/** Declares a resource with a Pod template. `podsOf` reads the number of Pods in the status. */
const defineWorkload = <Id extends string, T extends Deployment | DaemonSet | StatefulSet | ReplicaSet | Job>(
  id: Id,
  plural: string,
  podsOf: (object: T) => number | undefined,
): Resource<Id, T> => ({
  id,
  plural,
  namespaced: true,
  hasStatus: true,
  requires: ['spec'],
  masks: podSpecMasks('spec.template.spec'),
  links: object => ({
    owner: ownerOf(object),
    makes: object.spec?.template?.metadata?.labels,
    get pods() {
      return podsOf(object);
    },
    get references() {
      return podReferences(object.metadata.namespace, object.spec?.template?.spec);
    },
  }),
});

export const Deployment = defineWorkload(
  'apps/v1/Deployment',
  'deployments',
  ({ status }: Deployment) => status?.replicas,
);
export const DaemonSet = defineWorkload(
  'apps/v1/DaemonSet',
  'daemonsets',
  ({ status }: DaemonSet) => status?.currentNumberScheduled,
);
export const StatefulSet = defineWorkload(
  'apps/v1/StatefulSet',
  'statefulsets',
  ({ status }: StatefulSet) => status?.replicas,
);
export const ReplicaSet = defineWorkload(
  'apps/v1/ReplicaSet',
  'replicasets',
  ({ status }: ReplicaSet) => status?.replicas,
);
export const Job = defineWorkload('batch/v1/Job', 'jobs', ({ status }: Job) => status?.active);
