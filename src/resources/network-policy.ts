import type { V1NetworkPolicy } from '@kubernetes/client-node';
import { describeApplied } from './applied.ts';
import { defineResource, type LabelSelector } from './resource.ts';
import type { KubeObject } from './wire.ts';

export type NetworkPolicy = KubeObject<'NetworkPolicy', V1NetworkPolicy>;

export const NetworkPolicy = defineResource<NetworkPolicy>()({
  id: 'networking.k8s.io/v1/NetworkPolicy',
  plural: 'networkpolicies',
  namespaced: true,
  describe: describeApplied,
  requires: ['spec'],
  links: ({ metadata: { namespace = '' }, spec }) => ({
    // A missing or empty selector matches every Pod of the namespace.
    selects: [{ kind: 'Pod', namespace, labels: (spec?.podSelector ?? {}) as LabelSelector }],
  }),
});
