import type { Deployment, ReplicaSet } from 'kubefault/resources';
import { excerpt } from 'kubefault/sdk';

/** Lists the images that a Deployment changes: `container web runs lab/web:1 instead of lab/web:2`. */
export function changedImages(set: ReplicaSet, deployment: Deployment): readonly string[] {
  const containers = (of: ReplicaSet | Deployment) => [
    ...(of.spec?.template?.spec?.initContainers ?? []),
    ...(of.spec?.template?.spec?.containers ?? []),
  ];
  const before = containers(set);
  return containers(deployment).flatMap(({ name, image }) => {
    const was = before.find(container => container.name === name)?.image;
    if (was === image) return [];
    return `container ${name} runs ${excerpt(was ?? '(nothing)', 100)} instead of ${excerpt(image ?? '(nothing)', 100)}`;
  });
}
