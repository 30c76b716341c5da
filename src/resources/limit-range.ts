import type { V1LimitRange } from '@kubernetes/client-node';
import { describeApplied } from './applied.ts';
import { defineResource } from './resource.ts';
import type { KubeObject } from './wire.ts';

export type LimitRange = KubeObject<'LimitRange', V1LimitRange>;

export const LimitRange = defineResource<LimitRange>()({
  id: 'v1/LimitRange',
  plural: 'limitranges',
  namespaced: true,
  describe: describeApplied,
});
