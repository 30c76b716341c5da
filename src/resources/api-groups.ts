import type { Ref } from './resource.ts';
import type { Metadata } from './wire.ts';

/** The API groups of Kubernetes itself, and those of metrics. Add-ons such as the Gateway API also end in `k8s.io`. */
export const builtinGroups =
  /^([^.]*|(admissionregistration|apiextensions|apiregistration|authentication|authorization|certificates|coordination|discovery|events|flowcontrol.apiserver|internal.apiserver|networking|node|rbac.authorization|resource|scheduling|storage|storagemigration|metrics|custom.metrics|external.metrics).k8s.io)$/;

/** The API group of a custom resource: `cert-manager.io` for `cert-manager.io/v1`. Undefined for a built-in resource. */
export function customGroupOf(apiVersion = ''): string | undefined {
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  return builtinGroups.test(group) ? undefined : group;
}

interface TypedObject {
  readonly kind: string;
  readonly apiVersion?: string;
  readonly metadata: Metadata;
}

/** Adds the API group to the name of a custom object. `ref` names the object itself, or one of its owners. */
export function withGroup(ref: Ref, object: TypedObject): Ref {
  const isItself = ref.kind === object.kind && ref.name === object.metadata.name;
  const named = isItself
    ? object
    : object.metadata.ownerReferences?.find(({ kind, name }) => kind === ref.kind && name === ref.name);
  const group = customGroupOf(named?.apiVersion);
  return group === undefined ? ref : { ...ref, group };
}

/** Is this the id of a custom resource, such as `cert-manager.io/v1/Certificate`? */
export const isCustomId = (id: string): boolean =>
  /^[^/ ]+\/[^/ ]+\/[A-Z]\w*$/.test(id) && customGroupOf(id) !== undefined;
