import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Kind, type Provider } from 'kind-node-wrapper';
import { reasonOf } from '../../../errors.ts';
import { redact } from '../../../redaction/redact.ts';
import type { Node } from '../../../resources/node.ts';
import { version } from '../../../version.ts';
import { ApiFailure } from '../api-failure.ts';

/** The official image of Node.js. CRI-O refuses a name without a registry. */
const defaultImage = 'docker.io/library/node:22-slim';

/** The image that `pipelines/container/Dockerfile` builds. */
const ownImage = `kubefault:${version}`;

export const imageRemedy =
  'name an image with Node.js 20 or newer that the Nodes can pull: --probe-image REGISTRY/node:22-slim. ' +
  'For a private registry, add --probe-pull-secret NAME';

/** The most time for one command of docker, in milliseconds. */
const timeout = 60_000;

/**
 * Returns the image for Pods of kubefault. On a kind cluster, an image of this machine is copied to the Nodes. If this
 * machine has the image of kubefault, that image is the default there.
 *
 * @throws ApiFailure if kind cannot load the image
 */
export async function imageFor(
  nodes: readonly Node[],
  wanted: string | undefined,
  signal: AbortSignal,
): Promise<string> {
  const [, provider, cluster] =
    /^kind:\/\/(docker|podman|nerdctl)\/([^/]+)\//.exec(nodes[0]?.spec?.providerID ?? '') ?? [];
  if (!provider || !cluster) return wanted ?? defaultImage;
  const run = (args: readonly string[]): Promise<string> =>
    promisify(execFile)(provider, args, { timeout, signal }).then(
      ({ stdout }) => stdout,
      () => '',
    );
  const isHere = async (name: string): Promise<boolean> =>
    (await run(['image', 'inspect', '--format', 'found', '--', name])) !== '';
  const image = wanted ?? ((await isHere(ownImage)) ? ownImage : defaultImage);
  if (!(await isHere(image))) return image;
  const found = await Promise.all(
    nodes.map(async ({ metadata: { name } }) => {
      const images = await run(['exec', name, 'ctr', '--namespace', 'k8s.io', 'images', 'list', '--quiet']);
      const isLoaded = images.split('\n').some(line => line === image || line.endsWith(`/${image}`));
      return isLoaded ? [] : [name];
    }),
  );
  const missing = found.flat();
  if (missing.length === 0) return image;
  try {
    const kind = new Kind({ provider: provider as Provider, signal });
    await kind.loadImages(cluster, [image], { nodes: missing });
  } catch (error) {
    const detail = `kind cannot load image ${image}: ${redact(reasonOf(error))}`;
    throw new ApiFailure('not-served', detail, { remedy: imageRemedy });
  }
  return image;
}
