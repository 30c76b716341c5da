import type { RawObject } from '../raw-object.ts';
import type { RecordedList } from './recorded-lists.ts';

/** Has the API server given this object a uid or a resourceVersion? */
const hasIdentity = ({ metadata }: RawObject): boolean => Boolean(metadata?.uid || metadata?.resourceVersion);

/** Does a value hold more than empty texts and zeros? `kubectl create --dry-run` writes a status without content. */
const hasContent = (value: unknown, depth = 0): boolean =>
  typeof value === 'object' && value !== null
    ? depth > 10 || Object.values(value).some(field => hasContent(field, depth + 1))
    : Boolean(value);

/** Does an object have a field that only a cluster fills in? Manifests from Git, Helm and kustomize have no such field. */
export const isFromCluster = (object: RawObject): boolean =>
  hasIdentity(object) ||
  [object.metadata?.creationTimestamp, object.metadata?.ownerReferences, object['status']].some(field =>
    hasContent(field),
  );

/**
 * Finds the manifests among the lists of a recording. A manifest says what should exist, and not what exists. If no
 * object has a uid or a resourceVersion, somebody has removed these fields, and manifests cannot be told apart.
 */
export function manifestsAmong(lists: readonly RecordedList[]): ReadonlySet<RecordedList> {
  if (!lists.some(({ objects }) => objects.some(hasIdentity))) return new Set();
  // Some projects ship their manifests as a ConfigMapList or a RoleList. Such a list has no resourceVersion.
  return new Set(
    lists.filter(
      ({ objects, scope, resourceVersion }) =>
        !scope && !resourceVersion && objects.length > 0 && !objects.some(isFromCluster),
    ),
  );
}
