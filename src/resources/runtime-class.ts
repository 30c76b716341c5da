import type { V1RuntimeClass } from '@kubernetes/client-node';
import { defineResource } from './resource.ts';
import type { KubeObject } from './wire.ts';

export type RuntimeClass = KubeObject<'RuntimeClass', V1RuntimeClass>;

export const RuntimeClass = defineResource<RuntimeClass>()({
  id: 'node.k8s.io/v1/RuntimeClass',
  plural: 'runtimeclasses',
  namespaced: false,
});
