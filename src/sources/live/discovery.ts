import { builtinGroups } from '../../resources/api-groups.ts';
import type { AnyResource } from '../../resources/resource.ts';
import type { CustomKind } from '../../sdk/custom-resources/resources.ts';
import type { ApiClient } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';
import { groupPath } from './list-path.ts';

/**
 * Asks the discovery of the API server whether a resource is certainly not installed. Every authenticated user may ask.
 *
 * @throws ApiFailure
 */
export async function isNotDiscovered(client: ApiClient, resource: AnyResource): Promise<boolean> {
  try {
    const { json } = await client.getJson(groupPath(resource));
    const { kind, resources } = (json ?? {}) as { kind?: unknown; resources?: readonly { readonly name?: unknown }[] };
    const isAnswer = kind === 'APIResourceList' && Array.isArray(resources);
    return isAnswer && !resources.some(({ name }) => name === resource.plural);
  } catch (error) {
    if (error instanceof ApiFailure && error.status === 404) return true;
    throw error;
  }
}

/** The answer of aggregated discovery. The preferred version of each group comes first. */
interface GroupDiscoveryList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions?: readonly {
      readonly version: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly responseKind?: { readonly kind?: string };
        readonly scope?: string;
        readonly verbs?: readonly string[];
      }[];
    }[];
  }[];
}

const aggregated = ['v2', 'v2beta1'].map(
  version => `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`,
);

/**
 * Finds the custom kinds for a user who may not list CustomResourceDefinitions. Empty if the server does not answer so.
 * https://kubernetes.io/docs/concepts/overview/kubernetes-api/#aggregated-discovery
 */
export async function discoverCustomKinds(client: ApiClient): Promise<readonly CustomKind[]> {
  const answer = await client
    .getJson('/apis', undefined, { accept: [...aggregated, 'application/json'].join(',') })
    .catch((error: unknown) => {
      if (!(error instanceof ApiFailure)) throw error;
    });
  const { items = [] } = (answer?.json ?? {}) as GroupDiscoveryList;
  const kinds = items.flatMap(({ metadata: { name: group = '' } = {}, versions = [] }) =>
    (builtinGroups.test(group) ? [] : versions.toReversed()).flatMap(({ version, resources = [] }) =>
      resources
        .filter(({ verbs }) => verbs?.includes('watch'))
        .map(({ resource, responseKind, scope }) => ({
          group,
          version,
          kind: responseKind?.kind ?? '',
          plural: resource,
          namespaced: scope === 'Namespaced',
        })),
    ),
  );
  // The last version of a kind wins, and that is the preferred version.
  return [...new Map(kinds.map(kind => [`${kind.plural}.${kind.group}`, kind])).values()];
}
