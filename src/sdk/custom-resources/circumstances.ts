import { EventsOf } from '../../documents/events-of.ts';
import { DaemonSet, Deployment, Pod, type Ref, StatefulSet } from '../../resources/index.ts';
import { toRef } from '../../resources/to-ref.ts';
import type { Relation } from '../../results/cause.ts';
import type { Circumstances } from '../check.ts';
import { ifSeen, podsNotRunning } from '../define-check.ts';
import type { Reader } from '../reader.ts';
import { describe } from '../repairs.ts';
import type { Settings } from '../settings.ts';
import { formatEvent, oldestFirst } from '../time.ts';
import type { CustomObject } from './fields.ts';
import { linkedBy } from './links.ts';
import { groupAndKindOf } from './resources.ts';
import { matchRule } from './rule.ts';
import type { Sheet } from './sheet.ts';
import { sheetOf } from './sheets.ts';
import { podsWaitingFor } from './waiting-pods.ts';

type Relations = Readonly<Record<string, Relation | readonly Relation[]>>;

const each = (checks: readonly string[], relations: Relations[string]): Relations =>
  Object.fromEntries(checks.map(check => [check, relations]));

const ofWorkloads = [Deployment, StatefulSet, DaemonSet, Pod] as const;
type WorkloadReader = Pick<Reader<(typeof ofWorkloads)[number]>, 'list'>;

/** What every check of failing custom objects declares: how its findings are linked, and their lines of evidence. */
export const ofCustomObjects = {
  enriches: [...ofWorkloads, EventsOf],
  causedBy: {
    ...each(
      [
        ...Object.keys(podsNotRunning('part')),
        'rollout/progress-deadline-exceeded',
        'rollout/statefulset-stuck',
        'service/load-balancer-pending',
        'service/no-ready-endpoints',
        'storage/pvc-pending',
        'workload/custom-resource-not-ready',
        'workload/custom-resource-reports-failure',
        'workload/daemonset-unavailable',
        'workload/job-failed',
        'workload/replica-creation-blocked',
        'workload/replicas-unavailable',
      ],
      ['part', 'related'],
    ),
    ...each(['node/heartbeat-lost', 'node/not-ready'], 'related'),
    'workload/operator-down': 'same-object',
  },
  explains: {
    ...each(
      [
        'rollout/hpa-inactive',
        'scheduling/insufficient-resources',
        'scheduling/node-selector-mismatch',
        'scheduling/untolerated-taint',
      ],
      'same-object',
    ),
    ...each(
      [
        'config/configmap-reference-broken',
        'config/secret-reference-broken',
        'network/gateway-route-not-accepted',
        'network/ingress-certificate-expired',
        'storage/attach-failed',
      ],
      'related',
    ),
    ...each(
      [
        'config/credentials-rejected',
        'storage/claim-missing',
        'storage/mount-failed',
        'workload/image-pull-secret-missing',
      ],
      'reference',
    ),
  },
  // External Secrets and KEDA write the reason only into events.
  evidence: (object: CustomObject, { read }: Pick<Reader<never, typeof EventsOf>, 'read'>): readonly string[] =>
    oldestFirst(read(EventsOf, toRef(object)).filter(({ type }) => type === 'Warning'))
      .slice(-2)
      .map(formatEvent),
} as const;

/** What a report on a custom object says beside its message: its links and its repair. */
export function aboutCustomObject(
  object: CustomObject,
  { customResources: own }: Settings,
): Omit<Circumstances<{}, WorkloadReader>, 'instead'> {
  const { group, kind } = groupAndKindOf(object);
  const sheet = sheetOf({ group, kind }, own);
  // An object such as a SealedSecret creates the Secret of its own name.
  const { produces = kind.endsWith('Secret') ? ['Secret metadata.name'] : [], nodeTemplate } = sheet ?? {};
  return {
    key: group,
    // A generated name changes with each object. The name of the controller keeps the id of the finding stable.
    standsAlone: object.metadata.generateName === undefined,
    *related(reader) {
      yield* linkedBy(sheet?.needs, object, own);
      if (sheet?.partsIf?.some(rule => matchRule(rule, object, () => false)) === false) return;
      yield* linkedBy(sheet?.parts, object, own);
      yield* labelledParts(object, sheet, reader);
    },
    *supplies({ list }) {
      yield* linkedBy(produces, object, own);
      if (nodeTemplate !== undefined) yield* podsWaitingFor(object, nodeTemplate, list(Pod)).map(toRef);
    },
    repair: () => ({ look: describe(object), advice: sheet?.repair }),
  };
}

/** The workloads and Pods whose label names the object. Flux also names the namespace of the object in a label. */
function labelledParts({ metadata }: CustomObject, sheet: Sheet | undefined, { list }: WorkloadReader): readonly Ref[] {
  const label = sheet?.partsLabel;
  if (label === undefined) return [];
  const labels = { matchLabels: { [label]: metadata.name } };
  const namespaceLabel = label.replace(/(?<=\/)name$|$/, 'namespace');
  return ofWorkloads
    .flatMap(
      resource =>
        ifSeen(() => list(resource, { labels })) ??
        ifSeen(() => list(resource, { labels, namespace: metadata.namespace }), []),
    )
    .filter(
      part =>
        metadata.namespace === undefined ||
        (part.metadata.labels?.[namespaceLabel] ?? part.metadata.namespace) === metadata.namespace,
    )
    .map(toRef);
}
