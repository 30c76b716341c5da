import { type PodSpec, perPart, perTemplate, type TemplateContainer } from 'kubefault/sdk';

/** A field of a Pod spec that refers to the requests or limits of a container. */
interface ResourceReference {
  readonly container: string;
  /** The field in words: `environment variable CPUS of container cart`, `volume podinfo`. */
  readonly place: string;
}

type Volume = NonNullable<PodSpec['volumes']>[number];

/** The fields of a Pod spec that refer to the requests or limits of a container that does not exist. */
export const unknownContainers = perTemplate(({ containers = [], initContainers = [], volumes = [] }) => {
  const all = [...initContainers, ...containers];
  return resourceReferences(all, volumes).filter(({ container }) => !all.some(({ name }) => name === container));
});

/**
 * Lists the fields that name another container in `resourceFieldRef`. Without a name, the reference means its own
 * container. The kubelet never sets up a volume that no container mounts, so such a volume is left out.
 */
const resourceReferences = (
  containers: readonly TemplateContainer[],
  volumes: readonly Volume[],
): readonly ResourceReference[] => [
  ...containers.flatMap(({ name, env }) =>
    (env ? namedInVariables(env) : []).map(({ container, variable }) => ({
      container,
      place: `environment variable ${variable} of container ${name}`,
    })),
  ),
  ...volumes.flatMap(volume => {
    const named = namedInVolume(volume);
    const isMounted = (): boolean =>
      containers.some(({ volumeMounts }) => volumeMounts?.some(({ name }) => name === volume.name));
    return named.length > 0 && isMounted()
      ? named.map(container => ({ container, place: `volume ${volume.name}` }))
      : [];
  }),
];

const namedInVariables = perPart((env: NonNullable<TemplateContainer['env']>) =>
  env.flatMap(({ name: variable, valueFrom }) => {
    const container = valueFrom?.resourceFieldRef?.containerName;
    return container ? [{ container, variable }] : [];
  }),
);

/** The containers that a volume names, each once. */
function namedInVolume({ downwardAPI, projected }: Volume): readonly string[] {
  const sources = [downwardAPI, ...(projected?.sources ?? []).map(source => source.downwardAPI)];
  const items = sources.flatMap(source => source?.items ?? []);
  return [...new Set(items.flatMap(({ resourceFieldRef }) => resourceFieldRef?.containerName || []))];
}
