import { Pod } from 'kubefault/resources';
import {
  containerNamed,
  containerStatuses,
  containersWithoutState,
  defineCheck,
  excerpt,
  ofLastSuccess,
} from 'kubefault/sdk';
import { problemOfPull, reasonIn } from './facts.ts';
import { allowPull, correctImage, inject, removeImage, repairOfPull } from './repair.ts';

/** These reasons alternate while the kubelet tries to pull an image. All mean the same, so they share a message. */
const pullErrors = new Set(['ErrImagePull', 'ImagePullBackOff', 'RegistryUnavailable', 'SignatureValidationFailed']);

/** The injector of Istio replaces this image when a Pod is created. */
const placeholder = /^(?:docker\.io\/library\/)?auto(?::latest)?$/;

export default defineCheck({
  version: 1,
  title: 'No container is in ImagePullBackOff or ErrImagePull, or has another image error',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/containers/images/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: ofLastSuccess,
  grace: '2m',
  since: { condition: 'ContainersReady' },
  messages: {
    notPulled: 'image {image} of container {container} cannot be pulled: {problem}',
    notInjected: {
      text: 'container {container} still has the placeholder image auto: the injector of Istio did not change the Pod',
      repair: 'Start istiod, and label the Pod or its namespace for injection. Then create the Pod again.',
    },
    invalidName: {
      text: 'image {image} of container {container} is not a valid image name (InvalidImageName)',
      repair: 'Correct the name of the image of container {container}.',
    },
    neverPulled: {
      text: 'image {image} of container {container} is not on the Node, and may not be pulled (ErrImageNeverPull)',
      repair: 'Load the image onto the Node, or set imagePullPolicy of container {container} to IfNotPresent.',
    },
    notInspected: {
      text: 'image {image} of container {container} is on the Node, but cannot be inspected (ImageInspectError)',
      repair: 'Remove the image from Node {node}. The kubelet then pulls the image again.',
    },
  },
  repair: 'Correct the name of the image. If the name is right, push the image to the registry.',
  fields: ['container.image'],
  causedBy: {
    'node/container-runtime-down': 'same-node',
    'workload/image-pull-secret-missing': 'same-pod',
    'workload/image-from-frozen-registry': ['owner', 'same-pod'],
    'dns/node-resolv-conf-loopback': 'same-node',
    'node/filesystem-nearly-full': 'same-node',
  },

  examine(pod, { cannotTell, report }) {
    for (const { name: container = '', image: reported = '(unknown)', imageID, state } of containerStatuses(pod)) {
      if (!state?.waiting) continue;
      const { reason = '', message = '' } = state.waiting;
      // If the image of a running container is changed, the status keeps the image that has run.
      const full = (imageID && containerNamed(pod, container)?.image) || reported;
      const [image, at] = [excerpt(full), { key: container }];
      const node = pod.spec?.nodeName ?? 'NODE';
      if (pullErrors.has(reason) && placeholder.test(full)) {
        report('notInjected', { container }, { ...at, repair: () => inject(pod) });
      } else if (pullErrors.has(reason)) {
        const { problem, ...cause } = problemOfPull(message, full, reason);
        report(
          'notPulled',
          { container, image, problem },
          { ...at, fields: cause.fields, repair: reader => repairOfPull(pod, container, cause, reader) },
        );
      }
      if (reason === 'InvalidImageName')
        report('invalidName', { container, image }, { ...at, repair: reader => correctImage(pod, container, reader) });
      if (reason === 'ErrImageNeverPull')
        report(
          'neverPulled',
          { container, image },
          { ...at, fields: ['container.image', 'container.imagePullPolicy'], repair: () => allowPull(pod, container) },
        );
      if (reason === 'ImageInspectError')
        report(
          'notInspected',
          { container, image, node },
          { ...at, fields: [], repair: () => removeImage(node, full) },
        );
    }
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
  },

  evidence: pod => {
    const { nodeName, imagePullSecrets = [], initContainers = [], containers = [] } = pod.spec ?? {};
    const secrets = imagePullSecrets.map(({ name }) => name).join(', ') || 'none';
    return [
      `on Node ${nodeName}, imagePullSecrets: ${secrets}`,
      ...containerStatuses(pod).flatMap(({ name, state }) => {
        if (!state?.waiting) return [];
        const policy = [...initContainers, ...containers].find(container => container.name === name)?.imagePullPolicy;
        return `container ${name}, imagePullPolicy ${policy ?? '(default)'}: ${state.waiting.reason}: ${excerpt(reasonIn(state.waiting.message ?? ''))}`;
      }),
    ];
  },
});
