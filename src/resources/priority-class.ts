import type { V1PriorityClass } from '@kubernetes/client-node';
import { defineResource } from './resource.ts';
import type { KubeObject } from './wire.ts';

export type PriorityClass = KubeObject<'PriorityClass', V1PriorityClass>;

export const PriorityClass = defineResource<PriorityClass>()({
  id: 'scheduling.k8s.io/v1/PriorityClass',
  plural: 'priorityclasses',
  namespaced: false,
});
