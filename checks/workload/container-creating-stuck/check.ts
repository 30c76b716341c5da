import { EventsOf } from 'kubefault/documents';
import { Node, PersistentVolumeClaim, Pod, VolumeAttachment } from 'kubefault/resources';
import { askKubelet, condition, defineCheck, describe, formatEvent, oldestFirst, toRef } from 'kubefault/sdk';
import { creationOf, volumesOf, waitingSince } from './facts.ts';

/** The fields that the kubelet needs to mount the volumes and to create the sandbox. */
const ofSandbox = [
  'volumes',
  'volumeMounts',
  'runtimeClassName',
  'hostNetwork',
  'hostUsers',
  'sysctls',
  'fsGroup',
  'seccompProfile',
];
/** A container counts as created once its image is pulled and its postStart hook has ended. */
const ofContainers = ['image', 'postStart'];

export default defineCheck({
  version: 1,
  title: 'No scheduled Pod is stuck in Pending, ContainerCreating or PodInitializing',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: [PersistentVolumeClaim, VolumeAttachment, EventsOf, Node],
  grace: '5m',
  messages: {
    notTakenOn: {
      text: 'is Pending on Node {node}: the kubelet has reported no container status',
      repair: 'Read the log of the kubelet on Node {node}. If the kubelet hangs, restart the kubelet.',
    },
    noSandbox: 'is stuck on Node {node}, because its volumes or its sandbox are not set up: {waiting}',
    notCreated: 'is stuck on Node {node}, because its containers are not created: {waiting}',
  },
  repair: 'Correct the cause that the last events of the Pod name.',
  causedBy: {
    'node/container-runtime-down': 'same-node',
    'network/cni-not-initialized': 'same-node',
    'network/cni-agent-unavailable': 'same-node',
    'storage/csi-driver-not-registered': 'same-node',
    'access/token-secret-missing': 'same-pod',
    'storage/pvc-lost': 'reference',
    'workload/pod-evicted': 'predecessor',
    'network/pod-sandbox-failed': ['same-pod', 'related'],
    'storage/mount-failed': 'same-pod',
    'storage/attach-failed': 'related',
    'storage/multi-attach': 'same-pod',
    'config/configmap-reference-broken': 'same-pod',
    'config/secret-reference-broken': 'same-pod',
    'config/resource-field-ref-unknown-container': 'same-pod',
    'node/kubelet-unhealthy': 'same-node',
    'node/heartbeat-lost': 'same-node',
  },

  examine(pod, { cannotTell, report, skip }) {
    const node = pod.spec?.nodeName;
    if (!node) return skip('is not scheduled');
    const creation = creationOf(pod);
    if (creation === 'unknown') return cannotTell('the state of a container is not reported');
    if (creation === 'elsewhere') return skip('waits for a reason that has its own check');
    if (!creation) return;
    const since = waitingSince(pod);

    if (creation.length === 0)
      return report(
        'notTakenOn',
        { node },
        {
          since,
          related: reader => volumesOf(pod, reader),
          fields: ['nodeName'],
          repair: reader => askKubelet(pod, reader),
        },
      );
    const sandbox = condition(pod, 'PodReadyToStartContainers')?.status;
    const hasSandbox = sandbox !== 'False';
    report(
      hasSandbox ? 'notCreated' : 'noSandbox',
      { node, waiting: creation.join(', ') },
      {
        since,
        // A kubelet before v1.29 does not say whether the sandbox exists.
        fields: [...(sandbox === 'True' ? [] : ofSandbox), ...(hasSandbox ? ofContainers : [])],
        repair: () => ({ look: describe(pod) }),
        *related(reader) {
          yield* volumesOf(pod, reader);
          // The failures of this Pod can be too few for a finding, while older Pods prove the fault of the Node.
          const events = hasSandbox ? [] : reader.read(EventsOf, toRef(pod));
          if (events.some(({ reason }) => reason === 'FailedCreatePodSandBox')) yield { kind: 'Node', name: node };
        },
      },
    );
  },

  *evidence(pod, { get, read }) {
    const { nodeName: name = '', volumes = [] } = pod.spec ?? {};
    yield `volumes: ${volumes.map(({ name }) => name).join(', ') || 'none'}`;
    const node = get(Node, { name });
    yield node ? `Node ${name}: Ready=${condition(node, 'Ready')?.status ?? 'unknown'}` : `Node ${name} is missing`;
    const warnings = read(EventsOf, toRef(pod)).filter(({ type }) => type === 'Warning');
    yield* oldestFirst(warnings).slice(-3).toReversed().map(formatEvent);
  },
});
