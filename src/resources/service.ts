import type { V1Service } from '@kubernetes/client-node';
import { describeApplied } from './applied.ts';
import { defineResource } from './resource.ts';
import type { KubeObject } from './wire.ts';

export type Service = KubeObject<'Service', V1Service>;

export const Service = defineResource<Service>()({
  id: 'v1/Service',
  plural: 'services',
  namespaced: true,
  describe: describeApplied,
  hasStatus: true,
  everywhere: true,
  requires: ['spec'],
  links: ({ metadata: { namespace = '' }, spec }) => ({
    // A Service with a missing or empty selector selects no Pod.
    selects: Object.keys(spec?.selector ?? {}).length
      ? [{ kind: 'Pod', namespace, labels: { matchLabels: spec?.selector } }]
      : [],
  }),
});
