import { Pod } from 'kubefault/resources';
import {
  asInLastSuccess,
  changeContainer,
  command,
  containerNamed,
  containerStatuses,
  describe,
  ifSeen,
  input,
  isReady,
  misspelt,
  onNode,
  ownerOf,
  type Repair,
  restartPods,
  setImage,
  withWarning,
} from 'kubefault/sdk';
import type { PullProblem } from './facts.ts';

type Evidence = Parameters<typeof asInLastSuccess>[3];

/** The image with which the container has run before, or a similar image that runs in a container of the same name. */
function workingImage(pod: Pod, container: string, reader: Evidence): Repair | undefined {
  const wrong = containerNamed(pod, container)?.image ?? '';
  const statusIn = (other: Pod) => containerStatuses(other).find(({ name }) => name === container);
  const { image = '', imageID } = statusIn(pod) ?? {};
  // The runtime adds the registry and the tag to a name, or reports only an id.
  const hasRun =
    imageID &&
    !image.startsWith('sha256:') &&
    !`/${image}`.endsWith(`/${wrong}`) &&
    !`/${image}`.endsWith(`/${wrong}:latest`);
  if (hasRun && !ownerOf(pod) && !wrong.includes('@'))
    return { ...setImage(pod, container, image), advice: 'The container has run with this image.' };
  const earlier = asInLastSuccess(pod, container, ['image'], reader);
  if (earlier) return earlier;
  const running = reader
    .list(Pod, { namespace: pod.metadata.namespace })
    .flatMap(other => (isReady(other) ? (containerNamed(other, container)?.image ?? []) : []));
  const similar = running.includes(wrong) ? undefined : misspelt(wrong, running);
  if (similar === undefined) return undefined;
  return { ...setImage(pod, container, similar), advice: 'Another Pod of the namespace runs this image.' };
}

/** Removes what makes a name invalid: spaces, a scheme, and capitals in the repository. A tag may have capitals. */
export function correctImage(pod: Pod, container: string, reader: Evidence): Repair {
  const wrong = containerNamed(pod, container)?.image ?? '';
  const valid = wrong
    .trim()
    .replace(/^https?:\/\//, '')
    .replace(/^.*?(?=:[\w.-]+$|@|$)/, name => name.toLowerCase());
  const isValid = valid !== wrong && /^(?:[a-z0-9.-]+:\d+\/)?[a-z0-9][a-z0-9._/-]*(?::\w[\w.-]*)?$/.test(valid);
  return (
    ifSeen(() => workingImage(pod, container, reader)) ?? setImage(pod, container, isValid ? valid : input('IMAGE'))
  );
}

export function repairOfPull(
  pod: Pod,
  container: string,
  { advice, fields }: Omit<PullProblem, 'problem'>,
  reader: Evidence,
): Repair {
  const look = describe(pod);
  const canBeName = fields?.includes('container.image') ?? true;
  const known = canBeName ? ifSeen(() => workingImage(pod, container, reader)) : undefined;
  if (known) return known;
  if (advice === undefined) return setImage(pod, container, input('IMAGE'));
  return { look, advice: advice.replace('{node}', pod.spec?.nodeName ?? 'of the Pod') };
}

export function allowPull(pod: Pod, container: string): Repair {
  const warning = 'Pulls the image from the registry in its name. Run the command only if you trust that image.';
  return withWarning(warning, changeContainer(pod, container, { imagePullPolicy: 'IfNotPresent' }));
}

export function inject(pod: Pod): Repair {
  const warning = 'Helps only if istiod runs, and the Pod or its namespace has the label for injection.';
  return withWarning(warning, restartPods(pod));
}

export const removeImage = (node: string, image: string): Repair => ({
  fix: onNode(node, command`crictl rmi ${image}`),
  warning: 'Deletes the image from the Node. The kubelet must be able to pull the image again.',
});
