import { EventsOf } from 'kubefault/documents';
import { Pod, Secret } from 'kubefault/resources';
import {
  condition,
  containerStatuses,
  defineCheck,
  eventTime,
  keyedReferences,
  latest,
  type Repair,
  toRef,
} from 'kubefault/sdk';
import { complaints, progressOf } from './facts.ts';
import { repairOf } from './repair.ts';

/** While a volume cannot be mounted, the kubelet repeats the event every few minutes. So an older event is outdated. */
const repeated = '10m';
/** Most Pods have mounted their volumes and pulled their images after this time. */
const starts = '3m';

export default defineCheck({
  version: 1,
  title: 'No Pod waits for a missing Secret or Secret key',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/configuration/secret/#using-a-secret',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [EventsOf],
  enriches: [Secret],
  since: { condition: 'ContainersReady' },
  messages: {
    missing: {
      text: 'needs Secret {secret}, which does not exist ({places})',
      repair: 'Create Secret {secret} again from its source, or correct its name in the Pod template.',
    },
    keyMissing: {
      text: 'needs key {key}, which Secret {secret} does not have ({places})',
      repair: 'Add key {key} to Secret {secret}, or correct the key in the Pod template.',
    },
  },
  fields: ['secretKeyRef', 'secretRef', 'secret'],
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'access/token-secret-missing': 'same-pod',
    'access/secret-decryption-failing': 'cluster-wide',
  },

  examine(pod, { cannotTell, older, read, report, skip }) {
    const { spec = {} } = pod;
    if (!spec.containers?.length) return cannotTell('names no container');
    const references = keyedReferences(spec, 'Secret').filter(({ optional }) => !optional);
    const { refused, hasStarted, hasVolumes } = progressOf(pod);
    const reported = new Set<string>();
    const reportOnce = (secret: string, key: string | undefined, places: readonly string[]): void => {
      const id = key === undefined ? secret : `${secret}/${key}`;
      if (reported.has(id)) return;
      reported.add(id);
      const related = [{ kind: 'Secret', namespace: pod.metadata.namespace, name: secret }];
      const data = { secret, places: places.join(', ') };
      const repair = (reader: Parameters<typeof repairOf>[2]): Repair | undefined =>
        repairOf(pod, { name: secret, key }, reader);
      if (key === undefined) report('missing', data, { key: id, related, repair });
      else report('keyMissing', { ...data, key }, { key: id, related, repair });
    };
    for (const { container, message } of refused)
      for (const { secret = '', key } of complaints(message)) {
        const matching = references.filter(
          ({ name, users, volume }) => name === secret && users.includes(container) && !volume,
        );
        const places = matching.filter(at => key === undefined || at.key === key).map(({ place }) => place);
        reportOnce(secret, key, places.length > 0 ? places : [`container ${container}`]);
      }
    const open = references.filter(({ users, volume }) => (volume ? !hasVolumes : !users.every(hasStarted)));
    if (open.length === 0) return;
    if (!spec.nodeName && containerStatuses(pod).length === 0) return skip('is not scheduled yet');
    const mounts = open.some(({ volume }) => volume)
      ? read(EventsOf, toRef(pod)).filter(({ reason }) => reason === 'FailedMount')
      : [];
    const last = latest(mounts.flatMap(event => eventTime(event) ?? []));
    if (last === undefined || !older(last, repeated))
      for (const { message = '' } of mounts)
        for (const { secret, key } of complaints(message)) {
          const volume = /for volume "([^"]+)"/.exec(message)?.[1];
          const source = open.find(at => at.volume === volume && at.key === key);
          reportOnce(secret ?? source?.name ?? '(unknown)', key, [`volume ${volume}`]);
        }
    if (reported.size > 0) return;
    const began = condition(pod, 'PodScheduled')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
    const reason = 'needs a Secret that the kubelet has not tried to read yet';
    cannotTell(reason, began ? { since: began, grace: starts } : undefined);
  },
});
