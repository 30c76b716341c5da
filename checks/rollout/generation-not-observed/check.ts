import { PodDisruptionBudget, ReplicationController } from 'kubefault/resources';
import { command, condition, defineCheck, type Repair, workloads } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every workload and PodDisruptionBudget has an up-to-date observedGeneration',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#deployment-status',
  subject: [...workloads, ReplicationController, PodDisruptionBudget],
  ignores: ['being-deleted'],
  grace: '1m',
  since: { written: 'spec' },
  messages: { behind: 'is at generation {generation}, but its observedGeneration is {observed}' },
  repair: 'Repair kube-controller-manager. Its log names the cause.',
  causedBy: { 'control-plane/controller-manager-inactive': 'cluster-wide' },

  examine(object, { cannotTell, report, skip }) {
    const { metadata, status } = object;
    const { generation } = metadata;
    // The controller keeps retrying, and does not update observedGeneration.
    if (object.kind === 'PodDisruptionBudget' && condition(object, 'DisruptionAllowed')?.reason === 'SyncFailed')
      return skip('reports SyncFailed: its controller cannot count its Pods');
    const observed = status?.observedGeneration ?? 0;
    if (generation === undefined) return cannotTell('has no generation');
    if (generation <= observed) return;
    // The API server records no time for `kubectl scale` and for autoscalers.
    const isUndated = metadata.managedFields?.some(({ owns, time }) => owns.includes('spec') && time === undefined);
    const repair = (): Repair => ({
      look: command`kubectl logs -n kube-system -l component=kube-controller-manager --tail=50`,
    });
    report('behind', { generation, observed }, { ...(isUndated && { since: undefined }), repair });
  },
});
