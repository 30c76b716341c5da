import type { ConfigMap } from 'kubefault/resources';
import { keyedReferences, lastManaged, perPart, perTemplate, type TemplateSpec } from 'kubefault/sdk';

/** A ConfigMap whose values a container gets at its start, and never again. */
interface ReadAtStart {
  readonly configMap: string;
  readonly container: string;
  /** `environment variable LOG_LEVEL of container cart` */
  readonly place: string;
}

/**
 * The ConfigMaps that containers read at startup: as environment variables, or as a file with `subPath`. The kubelet
 * updates the files of all other volumes.
 * https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
 */
export const readAtStart = perTemplate((spec): readonly ReadAtStart[] =>
  keyedReferences(spec, 'ConfigMap').flatMap(({ name, users, volume, place }) =>
    users
      .filter(user => volume === undefined || hasSubPath(spec, user, volume))
      .map(container => ({ configMap: name, container, place })),
  ),
);

/** When the values of a ConfigMap were last changed. */
export const changesOf = perPart(({ metadata }: ConfigMap) =>
  ['data', 'binaryData'].flatMap(field => lastManaged(metadata, field) ?? []),
);

const hasSubPath = (
  { initContainers = [], containers = [] }: TemplateSpec,
  container: string,
  volume: string,
): boolean =>
  [...initContainers, ...containers]
    .filter(({ name }) => name === container)
    .some(({ volumeMounts = [] }) =>
      volumeMounts.some(({ name, subPath, subPathExpr }) => name === volume && (subPath || subPathExpr)),
    );
