import { type Node, PersistentVolume, PersistentVolumeClaim, type Pod, StorageClass } from 'kubefault/resources';
import {
  allowsNode,
  claimsOf,
  condition,
  cordonedSince,
  formatTaint,
  isCordoned,
  type PinnedVolume,
  type Reader,
  storageClassOf,
  type Taint,
  tolerates,
  untolerated,
} from 'kubefault/sdk';

/** Formats a node affinity: `kubernetes.io/hostname In worker-1 or kubernetes.io/hostname In worker-2`. */
export const formatTerms = ({ nodeSelectorTerms = [] }: PinnedVolume['affinity']): string =>
  nodeSelectorTerms
    .map(({ matchExpressions = [], matchFields = [] }) =>
      [...matchExpressions, ...matchFields]
        .map(({ key, operator, values = [] }) => [key, operator, values.join(',')].filter(Boolean).join(' '))
        .join(' and '),
    )
    .join(' or ') || 'its affinity has no term';

/** Why a Pod may not run on a Node, even if the Node has enough capacity: `Node worker-1 is cordoned`. */
export function obstacle(pod: Pod, node: Node): string | undefined {
  const name = `Node ${node.metadata.name}`;
  const isTolerated = (key: string): boolean => {
    const taint: Taint = { key: `node.kubernetes.io/${key}`, effect: 'NoSchedule' };
    return (pod.spec?.tolerations ?? []).some(toleration => tolerates(toleration, taint));
  };
  if (isCordoned(node) && !isTolerated('unschedulable')) return `${name} is cordoned`;
  const ready = condition(node, 'Ready')?.status;
  if (ready !== 'True' && !isTolerated(ready === 'False' ? 'not-ready' : 'unreachable')) return `${name} is NotReady`;
  if (!allowsNode(pod, node)) return `${name} does not match the Pod's node affinity/selector`;
  const [taint] = untolerated(pod, node);
  return taint && `${name} has the untolerated taint ${formatTaint(taint)}`;
}

/** Since when a Node has been cordoned or NotReady. Undefined: the Node is usable, or the time is unknown. */
export function unusableSince(node: Node): string | undefined {
  const ready = condition(node, 'Ready');
  if (ready && ready.status !== 'True') return ready.lastTransitionTime;
  return isCordoned(node) ? cordonedSince(node) : undefined;
}

/** The provisioner of a class whose volumes an administrator creates. */
const noProvisioner = 'kubernetes.io/no-provisioner';

/** A claim that gets a volume once its Pod has a Node, and only on some Nodes. */
interface WaitingClaim {
  readonly claim: string;
  readonly storageClass: string;
  readonly affinity: PinnedVolume['affinity'];
}

/**
 * The claims of a Pod that wait for the scheduler, and whose volumes can be on some Nodes only. Claims of other classes
 * are bound without regard to the Pod.
 * https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
 */
export const waitingClaims = (
  pod: Pod,
  {
    get,
    list,
  }: Pick<Reader<typeof PersistentVolumeClaim | typeof PersistentVolume | typeof StorageClass>, 'get' | 'list'>,
): readonly WaitingClaim[] =>
  claimsOf(pod).flatMap(({ claim: name }) => {
    const claim = get(PersistentVolumeClaim, { namespace: pod.metadata.namespace, name });
    const className = claim && !claim.spec?.volumeName ? storageClassOf(claim) : undefined;
    const storageClass = className ? get(StorageClass, { name: className }) : undefined;
    if (!claim || !className || storageClass?.volumeBindingMode !== 'WaitForFirstConsumer') return [];
    const affinity =
      (storageClass.provisioner ?? noProvisioner) === noProvisioner
        ? affinityOfAll(list(PersistentVolume).filter(volume => isFree(volume, claim, className)))
        : affinityOf(storageClass);
    return affinity ? [{ claim: name, storageClass: className, affinity }] : [];
  });

/** Could the claim get this volume? Size and access modes are not compared: storage/no-matching-pv does that. */
const isFree = (volume: PersistentVolume, { metadata }: PersistentVolumeClaim, storageClass: string): boolean => {
  const { namespace = metadata.namespace, name = metadata.name } = volume.spec?.claimRef ?? {};
  const isForClaim = namespace === metadata.namespace && name === metadata.name;
  return isForClaim && volume.status?.phase === 'Available' && storageClassOf(volume) === storageClass;
};

/** Where any of the volumes can be used. Undefined: there is no volume, or one of them can be used on every Node. */
function affinityOfAll(volumes: readonly PersistentVolume[]): PinnedVolume['affinity'] | undefined {
  const affinities = volumes.map(({ spec }) => spec?.nodeAffinity?.required);
  if (volumes.length === 0 || affinities.includes(undefined)) return undefined;
  return { nodeSelectorTerms: affinities.flatMap(affinity => affinity?.nodeSelectorTerms ?? []) };
}

/** Where the provisioner of a class creates volumes. Undefined: everywhere. */
function affinityOf({ allowedTopologies = [] }: StorageClass): PinnedVolume['affinity'] | undefined {
  const nodeSelectorTerms = allowedTopologies.map(({ matchLabelExpressions = [] }) => ({
    matchExpressions: matchLabelExpressions.map(({ key, values }) => ({ key, operator: 'In', values })),
  }));
  return nodeSelectorTerms.length > 0 ? { nodeSelectorTerms } : undefined;
}
