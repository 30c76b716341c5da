import type { Kind } from 'kind-node-wrapper';

const image = 'docker.io/library/busybox:1.35.0';
/** Scenarios of plugins for kubefault 0.1.0 use this name for busybox. */
const alias = 'docker.io/lab/box:1';

const images = 'ctr --namespace k8s.io images';
const addMissingName = `${images} tag --force ${image} ${alias} || ${images} tag --force ${alias} ${image}`;

/**
 * Puts busybox on all Nodes of a cluster, so that no scenario waits for a pull. If a Node lacks the image, the image is
 * loaded from this machine, or else pulled from Docker Hub.
 */
export async function provideBusybox(kind: Kind, cluster: string): Promise<void> {
  for (const node of await kind.nodes(cluster)) {
    if (node.endsWith('-external-load-balancer')) continue;
    const onNode = (script: string): Promise<unknown> => kind.exec(node, ['sh', '-c', script]);
    await onNode(addMissingName).catch(async () => {
      await kind.loadImages(cluster, [image], { nodes: [node] }).catch(() => onNode(`${images} pull ${image}`));
      await onNode(addMissingName);
    });
  }
}
