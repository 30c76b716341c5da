import { type OwnNamespace, ownNamespaces } from '../documents/permission.ts';
import type { Access } from './permissions.ts';

export interface NamespaceManifest {
  readonly apiVersion: 'v1';
  readonly kind: 'Namespace';
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
}

/**
 * A namespace for Pods of kubefault. Its label limits what the Pods may do.
 * https://kubernetes.io/docs/concepts/security/pod-security-admission/
 */
export const namespaceManifest = (
  name: OwnNamespace,
  labels: Readonly<Record<string, string>> = {},
): NamespaceManifest => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels: { ...labels, 'pod-security.kubernetes.io/enforce': ownNamespaces[name] } },
});

/** The namespaces of kubefault in which a user needs these accesses. An administrator creates them with the roles. */
export const namespacesFor = (accesses: readonly Access[]): readonly NamespaceManifest[] =>
  (Object.keys(ownNamespaces) as OwnNamespace[])
    .filter(name => accesses.some(({ namespace }) => namespace === name))
    .map(name => namespaceManifest(name));
