import { Node, Pod } from 'kubefault/resources';
import {
  askKubelet,
  command,
  condition,
  containerStatuses,
  defineCheck,
  formatTaint,
  isBeingDeleted,
  isFinished,
  json,
  ownerOf,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No Pod is stuck in Terminating',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination',
  subject: Pod,
  enriches: [Node],
  grace: '2m',
  messages: {
    notGivenUp: {
      text: 'is stuck in Terminating since {time}: {node} has not completed the deletion',
      repair:
        'Find in the log of the kubelet on Node {host} why the Pod does not stop. If the kubelet hangs, restart the kubelet.',
    },
    heldByFinalizers: {
      text: 'is stuck in Terminating since {time}, blocked by {finalizers}',
      repair: 'Start the controller that removes {names} from the Pod.',
    },
  },
  causedBy: {
    'node/heartbeat-lost': 'same-node',
    'node/kubelet-unhealthy': 'same-node',
    'node/container-runtime-down': 'same-node',
    'workload/lifecycle-hook-failed': 'same-pod',
  },

  examine(pod, { older, report }) {
    const { deletionTimestamp: time, finalizers = [] } = pod.metadata;
    // The API server adds the grace period to this time. So the time is in the future until the grace period is over.
    if (time === undefined || !older(time, 0)) return;
    const at = { since: time };
    if (finalizers.length > 0 && hasStopped(pod)) {
      const named = finalizers.join(', ');
      report(
        'heldByFinalizers',
        {
          time,
          finalizers: `${finalizers.length === 1 ? 'finalizer' : 'finalizers'} ${named}`,
          names: finalizers.join(','),
        },
        {
          ...at,
          repair: reader => removeFinalizers(pod, reader),
          notCausedBy: ['node/heartbeat-lost', 'node/kubelet-unhealthy', 'node/container-runtime-down'],
        },
      );
    } else {
      const { nodeName: host } = pod.spec ?? {};
      report(
        'notGivenUp',
        { time, node: host ? `Node ${host}` : 'the API server', host: host ?? 'NODE' },
        { ...at, repair: reader => askKubelet(pod, reader) },
      );
    }
  },

  *evidence(pod, { get }) {
    const { nodeName: name, volumes = [] } = pod.spec ?? {};
    const { finalizers = [] } = pod.metadata;
    yield `owner: ${ownerOf(pod)?.kind ?? 'none'}, phase: ${pod.status?.phase ?? '(unknown)'}`;
    if (finalizers.length > 0) yield `finalizers: ${finalizers.join(', ')}`;
    const running = containerStatuses(pod).filter(({ state }) => state?.running);
    if (running.length > 0) yield `still reported as running: ${running.map(({ name }) => name).join(', ')}`;
    const claims = volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
    if (claims.length > 0) yield `PersistentVolumeClaims in use: ${claims.join(', ')}`;
    if (!name) return;
    const node = get(Node, { name });
    if (!node) yield `Node ${name} does not exist`;
    else yield `Node ${name}: Ready=${condition(node, 'Ready')?.status ?? 'unknown'}, taints: ${taintsOf(node)}`;
  },
});

/** Has every container of the Pod stopped? Then the Pod does not wait for its Node. */
function hasStopped(pod: Pod): boolean {
  const statuses = containerStatuses(pod);
  return (
    !pod.spec?.nodeName || isFinished(pod) || (statuses.length > 0 && statuses.every(({ state }) => state?.terminated))
  );
}

const maxPods = 20;

/** Frees all Pods of the same owner that the same finalizers hold. */
function removeFinalizers(pod: Pod, { list }: Pick<Reader<typeof Pod>, 'list'>): Repair {
  const { namespace = '', finalizers = [] } = pod.metadata;
  const owner = ownerOf(pod);
  const isHeldAlike = (other: Pod): boolean =>
    isBeingDeleted(other) && hasStopped(other) && other.metadata.finalizers?.join() === finalizers.join();
  const held = owner ? list(Pod, { namespace, owner }).filter(isHeldAlike) : [pod];
  const names = held.slice(0, maxPods).map(({ metadata }) => metadata.name);
  return {
    fix: command`kubectl patch pod ${names} -n ${namespace} --type=merge -p ${json({ metadata: { finalizers: null } })}`,
    warning: `Skips the clean-up of ${finalizers.join(', ')}. Run the command only if that controller is gone for good.`,
  };
}

const taintsOf = (node: Node): string => (node.spec?.taints ?? []).map(formatTaint).join(', ') || 'none';
