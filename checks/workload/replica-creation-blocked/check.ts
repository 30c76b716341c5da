import { EventsOf } from 'kubefault/documents';
import { Job, MutatingWebhookConfiguration, Pod, ValidatingWebhookConfiguration } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  describe,
  excerpt,
  linesOfRefusals,
  type PodCreator,
  podCounts,
  type Repair,
  refusalOf,
  wantsPods,
  workloads,
} from 'kubefault/sdk';
import { callersOf, isSharedObstacle, obstacleIn } from './facts.ts';
import { fieldsOf, lookAt } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'No workload is blocked by FailedCreate or FailedDelete',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment',
  subject: [...workloads, Job],
  ignores: ['being-deleted'],
  reads: [Pod, ValidatingWebhookConfiguration, MutatingWebhookConfiguration],
  documents: [EventsOf],
  options: {
    window: {
      description: 'An older FailedCreate event does not show whether a retry would succeed',
      type: 'string',
      format: 'duration',
      default: '18m',
    },
  },
  messages: {
    refused: {
      text: 'has {existing} of {wanted} Pods, and cannot create more (FailedCreate): {problem}: {refusal}',
      repair: 'Create or allow what the error names, or change the Pod template.',
    },
    refusesMany: {
      text: 'keeps workloads from creating Pods (FailedCreate): {problem}: {refusal}',
      severity: 'low',
      repair: 'Correct or create {object.name}, or change the Pod templates of the workloads below.',
    },
    notDeleted: {
      text: 'has {existing} Pods instead of {wanted}, and cannot delete a Pod (FailedDelete): {refusal}',
      repair: 'Correct the RBAC role, admission webhook or admission policy that denies the deletion.',
    },
  },
  causedBy: {
    'workload/replica-creation-blocked': 'related',
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'access/service-account-missing': 'same-object',
    'access/pod-security-denied': 'same-namespace',
    'capacity/quota-exceeded': 'related',
    'capacity/limit-range-violated': 'same-namespace',
    'control-plane/admission-webhook-unreachable': 'related',
  },

  examine(workload, { cannotTell, list, older, options, read, report, skip }) {
    const { wanted, existing } = podCounts(workload);
    const { status, reason, message = '', lastTransitionTime } = failureOf(workload) ?? {};
    if (status === 'True' && reason === 'FailedDelete')
      return report(
        'notDeleted',
        { existing, wanted, refusal: excerpt(message) },
        { since: lastTransitionTime, repair: () => ({ look: describe(workload) }) },
      );
    if (!wantsPods(workload)) return skip('has no desired Pods');
    if (workload.kind === 'DaemonSet' && workload.status?.desiredNumberScheduled === undefined)
      return cannotTell('its status is not written yet');
    const refusal = refusalOf(workload, { list, older, read }, options.window);
    if (refusal === 'faded') return cannotTell('still lacks a Pod after FailedCreate, and has not retried recently');
    if (!refusal) return isUnobserved(workload) ? cannotTell('its observedGeneration is out of date') : undefined;
    const obstacle = obstacleIn(refusal.message, workload.metadata.namespace);
    const { problem, names, webhook, notCausedBy } = obstacle;
    const { since } = refusal;
    const data = { existing, wanted, problem, refusal: excerpt(refusal.message) };
    const related = [...names, ...(webhook ? callersOf(webhook, { list }) : [])];
    const repair = (): Repair => ({ look: lookAt(related[0], workload) });
    report('refused', data, { since, notCausedBy, related, fields: fieldsOf(problem), repair });
    const [on] = related;
    if (on && isSharedObstacle(obstacle, workload, { list }))
      report('refusesMany', data, { on, since, notCausedBy, repair });
  },

  evidence: linesOfRefusals,
});

const failureOf = (workload: PodCreator) =>
  workload.kind === 'Deployment' || workload.kind === 'ReplicaSet' ? condition(workload, 'ReplicaFailure') : undefined;

/**
 * Has the controller not observed the last change yet? Then it is unknown if the API server admits Pods of the new
 * template. A Job has no observedGeneration.
 */
const isUnobserved = ({ kind, metadata, status }: PodCreator): boolean =>
  kind !== 'Job' && (status?.observedGeneration ?? 0) < (metadata.generation ?? 0);
