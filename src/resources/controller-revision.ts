import type { V1ControllerRevision, V1PodTemplateSpec } from '@kubernetes/client-node';
import { ownerOf } from './owner-of.ts';
import { podSpecMasks } from './pod-spec-masks.ts';
import { defineResource } from './resource.ts';
import type { KubeObject, Wire } from './wire.ts';

export type ControllerRevision = KubeObject<'ControllerRevision', V1ControllerRevision> & {
  /** The Pod template of a StatefulSet or a DaemonSet. Undefined in recordings of earlier versions. */
  readonly template?: Wire<V1PodTemplateSpec>;
};

export const ControllerRevision = defineResource<ControllerRevision>()({
  id: 'apps/v1/ControllerRevision',
  plural: 'controllerrevisions',
  namespaced: true,
  // Operators keep any object in `data`, also with credentials.
  drops: ['data'],
  masks: podSpecMasks('template.spec'),
  describe: (object: Readonly<Record<string, any>>) => {
    const owners: unknown = object['metadata'].ownerReferences;
    const isOfWorkload = Array.isArray(owners) && owners.some(owner => owner?.apiVersion === 'apps/v1');
    const template = isOfWorkload ? object['data']?.spec?.template : undefined;
    return template ? { template: structuredClone({ metadata: template.metadata, spec: template.spec }) } : {};
  },
  links: object => ({ owner: ownerOf(object) }),
});
