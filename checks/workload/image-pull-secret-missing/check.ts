import { Event, Node, Pod, Secret } from 'kubefault/resources';
import { containerStatuses, defineCheck, eventTimes, minorVersion, podEvents } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

/** The kubelet limits its events about one Pod to one in five minutes, if there are many. */
const repeated = '15m';
/** Most Pods have mounted their volumes after this time. The kubelet then retrieves the pull secrets. */
const starts = '3m';

export default defineCheck({
  version: 1,
  title: 'Every Secret in the imagePullSecrets of a Pod exists',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Event, Node],
  enriches: [Secret],
  messages: {
    missing: 'has imagePullSecret {secret}, which does not exist (FailedToRetrieveImagePullSecret)',
    missingForPull: {
      text: 'cannot pull an image, and its imagePullSecret {secret} does not exist in its namespace',
      severity: 'high',
    },
  },
  repair: 'Create Secret {secret} with the login of the registry, or correct its name in imagePullSecrets.',
  fields: ['imagePullSecrets', 'serviceAccountName'],

  examine(pod, { cannotTell, derive, get, older, report, skip }) {
    const { imagePullSecrets = [], nodeName } = pod.spec ?? {};
    const secrets = imagePullSecrets.flatMap(({ name }) => name || []);
    if (secrets.length === 0) return;
    const statuses = containerStatuses(pod);
    if (!nodeName && statuses.length === 0) return skip('is not scheduled');
    const warnings = derive(podEvents)
      .of(pod)
      .filter(({ reason }) => reason === 'FailedToRetrieveImagePullSecret')
      .map(event => ({ ...eventTimes(event), missing: secretsIn(event.message) }))
      .filter(({ last }) => last === undefined || !older(last, repeated));
    if (warnings.some(({ missing }) => !missing)) return cannotTell('an event does not name the missing pull secret');
    const waits = statuses.some(({ state }) => pullErrors.has(state?.waiting?.reason ?? ''));
    for (const secret of secrets) {
      const found = warnings.find(({ missing }) => missing?.includes(secret));
      if (found)
        report(
          waits ? 'missingForPull' : 'missing',
          { secret },
          { key: secret, since: found.first, repair: reader => repairOf(pod, secret, reader) },
        );
    }
    if (warnings.length > 0) return;
    const version = get(Node, { name: nodeName ?? '' })?.status?.nodeInfo?.kubeletVersion;
    if ((minorVersion(version) ?? 0) < 28)
      return cannotTell('only a kubelet from v1.28 on reports missing pull secrets');
    const hasRetrieved = containerStatuses(pod).some(
      ({ imageID, state }) => imageID || !settingUp.has(state?.waiting?.reason),
    );
    if (hasRetrieved) return;
    const since = pod.status?.startTime;
    cannotTell('the kubelet has not retrieved the pull secrets yet', since ? { since, grace: starts } : undefined);
  },
});

const pullErrors = new Set(['ErrImagePull', 'ImagePullBackOff']);
const settingUp = new Set([undefined, 'ContainerCreating', 'PodInitializing']);

/**
 * The names in `Unable to retrieve some image pull secrets (regcred, other); attempting ...`. Undefined: the message has
 * no names.
 */
const secretsIn = (message = ''): readonly string[] | undefined => /\(([^()]*)\);/.exec(message)?.[1]?.split(/,\s*/);
