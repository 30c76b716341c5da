import { Node, PersistentVolumeClaim, Pod, VolumeAttachment } from 'kubefault/resources';
import {
  command,
  condition,
  defineCheck,
  isFinished,
  ownerOf,
  type Reader,
  type Repair,
  shifted,
  tolerates,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Pod of a NotReady Node is replaced',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown',
  subject: Pod,
  reads: [Node, PersistentVolumeClaim, VolumeAttachment],
  grace: '5m',
  messages: {
    notEvicted: {
      text: 'is not evicted from NotReady Node {node}, so it is not replaced',
      repair: 'Delete the Pod, so that its controller creates another Pod.',
    },
    holdsName: 'is stuck in Terminating on NotReady Node {node}, so its StatefulSet cannot replace it',
    holdsVolume: 'keeps volume {volume} attached to NotReady Node {node}, so its replacement cannot start',
  },
  repair: 'Bring Node {node} back. If its machine stays off, mark the Node as out of service.',
  causedBy: {
    'node/heartbeat-lost': 'same-node',
    'node/not-ready': 'same-node',
    'control-plane/controller-manager-inactive': 'cluster-wide',
  },

  examine(pod, { cannotTell, get, list, older, report, skip }) {
    const owner = ownerOf(pod);
    if (!owner || isFinished(pod)) return skip('has finished, or has no controller');
    if (['DaemonSet', 'Node'].includes(owner.kind)) return skip('is a DaemonSet Pod or a static Pod');
    const node = get(Node, { name: pod.spec?.nodeName ?? '' });
    if (!node) return skip('is not on an existing Node');
    const ready = condition(node, 'Ready');
    if (ready?.status === 'True') return;
    if (ready?.status !== 'False' && ready?.status !== 'Unknown')
      return cannotTell('its Node does not report whether it is Ready');
    const seconds = secondsTolerated(pod, ready.status);
    if (seconds === undefined) return skip('tolerates a NotReady Node without tolerationSeconds');
    const { lastTransitionTime: lost } = ready;
    if (lost && !older(lost, seconds * 1000))
      return cannotTell('its tolerationSeconds have not expired yet', { since: lost, grace: seconds * 1000 });
    const at = {
      since: lost && shifted(lost, seconds * 1000),
      repair: () => release(pod, node, ready.status === 'Unknown'),
    };
    const data = { node: node.metadata.name };
    if (!pod.metadata.deletionTimestamp) return report('notEvicted', data, at);
    if (owner.kind === 'StatefulSet') return report('holdsName', data, at);
    const volume = attachedVolume(pod, { get, list });
    if (volume)
      report('holdsVolume', { ...data, volume }, { ...at, related: [{ kind: 'PersistentVolume', name: volume }] });
  },
});

/** How long the Pod stays on a lost Node, in seconds. Undefined: forever. */
function secondsTolerated({ spec }: Pod, status: 'False' | 'Unknown'): number | undefined {
  const key = `node.kubernetes.io/${status === 'False' ? 'not-ready' : 'unreachable'}`;
  // The controller uses the first toleration that matches.
  const toleration = spec?.tolerations?.find(found => tolerates(found, { key, effect: 'NoExecute' }));
  const seconds = toleration ? toleration.tolerationSeconds : 0;
  return seconds === undefined ? undefined : Math.max(0, seconds);
}

/** The first volume of the Pod that is still attached to its Node. */
function attachedVolume(
  { metadata: { namespace }, spec }: Pod,
  { get, list }: Pick<Reader<typeof PersistentVolumeClaim | typeof VolumeAttachment>, 'get' | 'list'>,
): string | undefined {
  const volumes = (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) => {
    const name = persistentVolumeClaim?.claimName;
    return (name && get(PersistentVolumeClaim, { namespace, name })?.spec?.volumeName) || [];
  });
  const attachments = volumes.length > 0 ? list(VolumeAttachment) : [];
  return volumes.find(volume =>
    attachments.some(({ spec: at }) => at?.nodeName === spec?.nodeName && at?.source?.persistentVolumeName === volume),
  );
}

/** `isSilent`: the kubelet does not report. Otherwise the machine runs, and so may its containers. */
function release({ metadata }: Pod, node: Node, isSilent: boolean): Repair {
  if (!metadata.deletionTimestamp) {
    // A finding can stand for several Pods of one controller, which share their labels.
    const labels = Object.entries(metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`);
    const pods =
      labels.length > 0
        ? command`-l ${labels.join(',')} --field-selector spec.nodeName=${node.metadata.name}`
        : metadata.name;
    const fix = command`kubectl delete pods -n ${metadata.namespace ?? 'default'} ${pods} --wait=false`;
    return { fix, warning: 'Replaces the Pods. The old Pods stay Terminating until the Node is back.' };
  }
  if (!isSilent) return {};
  return {
    fix: command`kubectl taint node ${node.metadata.name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`,
    warning:
      'Run this only if the machine is off: otherwise two Pods can write to one volume. Deletes all Pods of the Node. Remove the taint when the Node is back.',
  };
}
