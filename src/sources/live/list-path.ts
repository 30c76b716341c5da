import { wellFormed } from '../../documents/well-formed.ts';
import { type AnyResource, apiVersionOf, groupOf } from '../../resources/resource.ts';

/** Returns the path of an API group: `/apis/apps/v1`, or `/api/v1` for the core group. */
export const groupPath = (resource: AnyResource): string => {
  const apiVersion = apiVersionOf(resource);
  return apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
};

/**
 * Returns the path of a list: `/apis/apps/v1/deployments` for all namespaces, or
 * `/apis/apps/v1/namespaces/shop/deployments` for one.
 */
export const listPath = (resource: AnyResource, namespace: string | undefined): string => {
  const scope = namespace === undefined ? '' : `/namespaces/${encodeURIComponent(wellFormed(namespace))}`;
  return `${groupPath(resource)}${scope}/${resource.plural}`;
};

/**
 * The name of a list in messages. Two APIs can use one plural (`nodes` and `nodes.metrics.k8s.io`), so the name of a
 * custom resource includes its group.
 */
export const nameOfList = (resource: AnyResource): string =>
  resource.custom ? `${resource.plural}.${groupOf(resource)}` : resource.plural;
