import type { Pod } from 'kubefault/resources';
import { type ContainerStatus, condition, containerStatuses } from 'kubefault/sdk';

/** A Secret or key that is missing, according to a message of the kubelet. */
interface Complaint {
  /** Undefined: the message names only the key. */
  readonly secret: string | undefined;
  /** Undefined: the whole Secret is missing. */
  readonly key: string | undefined;
}

/**
 * Finds the missing Secrets and keys in a message of the kubelet. The message comes from a container that waits with
 * CreateContainerConfigError, or from an event FailedMount. The wording is in pkg/kubelet/kubelet_pods.go and
 * pkg/volume/secret of Kubernetes.
 */
export function complaints(message: string): readonly Complaint[] {
  const wholes = [...message.matchAll(/\bsecrets? "([^"]+)" not found/g)];
  const keys = [...message.matchAll(/couldn't find key (\S+) in Secret [^/\s]+\/([^\s,;\]]+)/g)];
  const ofVolumes = [...message.matchAll(/references non-existent secret key: ([^\s,;\]]+)/g)];
  return [
    ...wholes.map(([, secret]) => ({ secret, key: undefined })),
    ...keys.map(([, key, secret]) => ({ secret, key })),
    ...ofVolumes.map(([, key]) => ({ secret: undefined, key })),
  ];
}

/** The steps that the kubelet has completed to start a Pod. */
interface Progress {
  /** Containers that the kubelet cannot configure, with the message of the kubelet. */
  readonly refused: readonly { readonly container: string; readonly message: string }[];
  /** Has the container started at least once? Then everything that the container refers to existed at that time. */
  readonly hasStarted: (container: string) => boolean;
  /** Are all volumes mounted? The kubelet mounts volumes before it pulls the first image. */
  readonly hasVolumes: boolean;
}

/** Reasons why a container waits while the kubelet sets up its Pod. */
const settingUp = ['ContainerCreating', 'PodInitializing'];

/**
 * Reads the progress of the kubelet from the Pod status. The kubelet first mounts all volumes, then pulls images.
 * When the kubelet creates a container, it resolves the references in the environment variables.
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-states
 */
export function progressOf(pod: Pod): Progress {
  const statuses = containerStatuses(pod);
  // Kubernetes has this condition since 1.29. If a Pod is set up again, as after a Node restart, the status is False.
  const sandbox = condition(pod, 'PodReadyToStartContainers')?.status;
  const started = statuses.filter(
    ({ state, lastState }) =>
      state?.running ?? state?.terminated ?? (lastState?.terminated && waitsForSomethingElse(state)),
  );
  const names = new Set(started.map(({ name }) => name));
  return {
    refused: statuses.flatMap(({ name: container = '', state }) =>
      state?.waiting?.reason === refusedReason ? [{ container, message: state.waiting.message ?? '' }] : [],
    ),
    hasStarted: container => names.has(container),
    hasVolumes:
      sandbox === 'True' ||
      (sandbox !== 'False' &&
        (names.size > 0 ||
          statuses.some(({ state }) => state?.waiting?.reason && !settingUp.includes(state.waiting.reason)))),
  };
}

const refusedReason = 'CreateContainerConfigError';

const waitsForSomethingElse = (state: ContainerStatus['state']): boolean =>
  state?.waiting?.reason !== undefined && state.waiting.reason !== refusedReason;
