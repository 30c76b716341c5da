import { Deployment, type ManagedField, ReplicaSet } from 'kubefault/resources';
import { command, defineCheck, latest, newestReplicaSet, type Repair, toRef } from 'kubefault/sdk';
import { createdByApply, imagesOf, revisionOf } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'No Deployment was changed by hand after its manifest was applied',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/',
  subject: Deployment,
  ignores: ['being-deleted'],
  reads: [ReplicaSet],
  options: {
    appliers: {
      description: 'Field managers that apply manifests. Managers that use server-side apply always count',
      type: 'array',
      items: { type: 'string' },
      default: ['kubectl-client-side-apply', 'helm', 'argocd-controller'] as readonly string[],
    },
    byHand: {
      description: 'Field managers of changes by hand. The manager of kubectl rollout undo is kubectl',
      type: 'array',
      items: { type: 'string' },
      default: ['kubectl', 'kubectl-edit'] as readonly string[],
    },
  },
  messages: {
    changed: 'was changed by hand after its manifest was applied: the next apply restores revision {applied}',
  },
  repair: 'If the change by hand is right, write the change into the manifest. Otherwise apply the manifest again.',

  examine(deployment, { cannotTell, list, options, report, skip }) {
    const { managedFields = [], namespace } = deployment.metadata;
    if (managedFields.length === 0) return cannotTell('has no managedFields');
    const isApplier = ({ manager = '', operation }: ManagedField): boolean =>
      operation === 'Apply' || options.appliers.includes(manager);
    // Entries with a subresource are from `kubectl scale`, autoscalers and controllers.
    const writers = managedFields.filter(({ owns, subresource }) => owns.includes('spec') && !subresource);
    const applied = latest(writers.filter(isApplier).flatMap(({ time }) => time ?? []));
    if (!applied) return skip('was not applied from a manifest');
    // `kubectl rollout restart` keeps the template as it is.
    const changes = writers.filter(writer => !isApplier(writer) && writer.manager !== 'kubectl-rollout');
    const since = latest(changes.flatMap(({ time }) => time ?? []));
    if (!since || Date.parse(since) <= Date.parse(applied)) return;
    if (!changes.some(({ manager = '', time }) => time === since && options.byHand.includes(manager))) return;
    const sets = list(ReplicaSet, { namespace, owner: toRef(deployment) });
    const [ofApply, current] = [createdByApply(sets, applied), newestReplicaSet(sets)];
    if (!ofApply) return skip('has no ReplicaSet that shows what was applied');
    if (!current) return cannotTell('one of its ReplicaSets has no revision');
    if (ofApply === current) return;
    // The change by hand is often the repair of a bad release, so no command goes back.
    const repair = (): Repair => ({
      look: command`kubectl rollout history ${deployment} --revision=${revisionOf(ofApply)}`,
    });
    report('changed', { applied: revisionOf(ofApply) }, { since, related: [toRef(ofApply)], repair });
  },

  evidence(deployment, { list }) {
    const sets = list(ReplicaSet, { namespace: deployment.metadata.namespace, owner: toRef(deployment) });
    return sets.map(set => `revision ${revisionOf(set)}: ${imagesOf(set)}`);
  },
});
