import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Kind, type Provider } from 'kind-node-wrapper';
import { reasonOf } from '../../../errors.ts';
import { redact } from '../../../redaction/redact.ts';
import type { Node } from '../../../resources/node.ts';
import { version } from '../../../version.ts';
import { ApiFailure } from '../api-failure.ts';

/** The image that `pipelines/container/Dockerfile` builds. */
const ownImage = `kubefault:${version}`;

const remedy =
  'name an image with Node.js 20 or newer that the Nodes can pull, such as --probe-image node:20-slim. ' +
  `Or build the image of kubefault: docker build -f pipelines/container/Dockerfile -t REGISTRY/${ownImage} . && ` +
  `docker push REGISTRY/${ownImage}, and then --probe-image REGISTRY/${ownImage}`;

/** The most time for one command of docker, in milliseconds. */
const timeout = 60_000;

/**
 * Returns the image for Pods of kubefault. On a kind cluster, an image of this machine is copied to the Nodes, and
 * the image of kubefault is the default.
 *
 * @throws ApiFailure if there is no image
 */
export async function imageFor(
  nodes: readonly Node[],
  wanted: string | undefined,
  signal: AbortSignal,
): Promise<string> {
  const [, provider, cluster] =
    /^kind:\/\/(docker|podman|nerdctl)\/([^/]+)\//.exec(nodes[0]?.spec?.providerID ?? '') ?? [];
  if (!provider || !cluster) {
    if (wanted === undefined) throw new ApiFailure('not-served', 'no probe image is configured', { remedy });
    return wanted;
  }
  const image = wanted ?? ownImage;
  const run = (args: readonly string[]): Promise<string> =>
    promisify(execFile)(provider, args, { timeout, signal }).then(({ stdout }) => stdout);
  const isHere = await run(['image', 'inspect', '--format', 'found', '--', image]).catch(() => '');
  if (!isHere) {
    if (wanted !== undefined) return wanted;
    throw new ApiFailure('not-served', `${provider} has no image ${ownImage}`, { remedy });
  }
  const found = await Promise.all(
    nodes.map(async ({ metadata: { name } }) => {
      const images = await run(['exec', name, 'ctr', '--namespace', 'k8s.io', 'images', 'list', '--quiet']).catch(
        () => '',
      );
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
    throw new ApiFailure('not-served', `kind cannot load image ${image}: ${redact(reasonOf(error))}`, { remedy });
  }
  return image;
}
