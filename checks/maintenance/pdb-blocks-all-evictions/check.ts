import { Node, type Pod, PodDisruptionBudget } from 'kubefault/resources';
import {
  allowanceOf,
  budgeted,
  command,
  defineCheck,
  formatBudget,
  formatReadiness,
  isLiftedByOperator,
  ownerOf,
  plural,
  podsUnder,
  relaxBudget,
} from 'kubefault/sdk';
import { drainAhead, involved, isDrainStuck, overlapOf } from './facts.ts';

const keepOne = 'Keep only one of {budgets}, or change their selectors.';
const inOwner =
  'Add a replica, or relax the budget in the object that owns {object.name}. Its operator undoes a patch.';

export default defineCheck({
  version: 2,
  title: 'Every PodDisruptionBudget allows an eviction if all its Pods are healthy',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/run-application/configure-pdb/',
  subject: PodDisruptionBudget,
  ignores: ['being-deleted'],
  reads: [...budgeted, Node],
  messages: {
    blocksAll: 'allows no eviction even if all Pods are healthy: {limit}',
    blocksDrain: { text: 'allows no eviction even if all Pods are healthy, and {drain}: {limit}', severity: 'high' },
    ofOperator: { text: 'allows no eviction even if all Pods are healthy: {limit}', repair: inOwner },
    ofOperatorDrain: {
      text: 'allows no eviction even if all Pods are healthy, and {drain}: {limit}',
      severity: 'high',
      repair: inOwner,
    },
    overlaps: {
      text: 'shares {pods} with PodDisruptionBudget {others}, and a Pod with more than one PodDisruptionBudget cannot be evicted',
      repair: keepOne,
    },
    overlapsDrain: {
      text: 'shares {pods} with PodDisruptionBudget {others}, and a Pod with more than one PodDisruptionBudget cannot be evicted; {drain}',
      severity: 'high',
      repair: keepOne,
    },
  },
  repair: 'Add a replica, or let the budget allow one eviction.',

  examine(budget, { get, list, older, report, settings, skip }) {
    const pods = podsUnder(budget, { list });
    if (pods.length === 0) return skip('selects no live Pod');
    const { wanted, evictions, limit } = allowanceOf(budget, pods, { get });
    if (wanted === 0 && pods.every(ownerOf)) return skip('the workloads of its Pods are scaled to 0');
    const drainOf = (some: readonly Pod[]): string | undefined => drainAhead(some, settings.targetVersion, { list });
    const data = { limit };
    if (evictions === 0 && isLiftedByOperator(budget, pods, { list }) && !isDrainStuck(pods, { list }, older))
      skip('is lifted by its operator when a Node is drained');
    else if (evictions === 0) {
      const [plain, urgent] = ownerOf(budget)
        ? (['ofOperator', 'ofOperatorDrain'] as const)
        : (['blocksAll', 'blocksDrain'] as const);
      report(plain, data, {
        repair: () => relaxBudget(budget, pods),
        related: reader => involved(pods, [], reader),
        instead: (drain = drainOf(pods)) => (drain ? [urgent, { ...data, drain }] : undefined),
      });
    }
    const { shared, others } = overlapOf(budget, pods, { list });
    if (shared.length === 0) return;
    const overlap = {
      pods: plural(shared.length, 'Pod'),
      others: others.map(({ metadata }) => metadata.name).join(', '),
      budgets: [budget, ...others].map(({ metadata }) => metadata.name).join(', '),
    };
    report('overlaps', overlap, {
      fields: ['selector'],
      repair: () => ({ look: command`kubectl get poddisruptionbudgets -n ${budget.metadata.namespace ?? ''}` }),
      related: reader => involved(shared, others, reader),
      instead: (drain = drainOf(shared)) => (drain ? ['overlapsDrain', { ...overlap, drain }] : undefined),
    });
  },

  evidence: (budget, { list }) => [formatBudget(budget), ...podsUnder(budget, { list }).map(formatReadiness)],
});
