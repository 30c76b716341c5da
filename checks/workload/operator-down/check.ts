import {
  CustomResource,
  command,
  condition,
  defineCheck,
  describe,
  generalHealthOf,
  generationBehind,
  groupAndKindOf,
  lastWritten,
  podsNotRunning,
  type Repair,
  sheetHealthOf,
  sheetOf,
  toRef,
} from 'kubefault/sdk';
import {
  hasReadyPod,
  isScaledToZero,
  kindsOfOperators,
  type Operator,
  statusWritersOf,
  workloadsByName,
} from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'Every operator of custom objects has a Ready Pod',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/operator/',
  subject: CustomResource,
  ignores: ['being-deleted'],
  reads: kindsOfOperators,
  grace: '5m',
  messages: {
    down: 'is an operator and {state}, so the status of its custom objects is outdated',
    mayBeDown: {
      text: 'has written the status of custom objects and {state}, so that status may be outdated',
      confidence: 'suspected',
    },
    stale: {
      text: 'is at generation {generation}, but its observedGeneration is {observed}, and {operator} is down',
      confidence: 'suspected',
    },
  },
  repair: 'Start the operator. If the add-on was removed on purpose, delete its custom objects too.',
  causedBy: {
    ...podsNotRunning('part'),
    'workload/replicas-unavailable': 'same-object',
    'workload/daemonset-unavailable': 'same-object',
    'workload/operator-down': 'related',
  },

  examine(object, { derive, hasLasted, older, report, settings, skip }) {
    const sheet = sheetOf(groupAndKindOf(object), settings.customResources);
    const names = sheet?.operator ?? statusWritersOf(object);
    const operators = names.flatMap(name => derive(workloadsByName).get(name) ?? []);
    const [operator] = operators;
    if (!operator) return skip('has no known operator in the cluster');
    if (operators.some(hasReadyPod)) return;
    const observed = generationBehind(object);
    const health = sheet && sheetHealthOf(object, sheet, { older, hasLasted });
    const isStale =
      observed !== undefined || health?.state === 'no-status' || (health && 'isOverdue' in health && health.isOverdue);
    const on = toRef(operator);
    const state = isScaledToZero(operator) ? 'is scaled to zero' : 'has no Ready Pod';
    const supplies = () => (isStale ? [{ ...toRef(object), group: groupAndKindOf(object).group }] : []);
    report(
      sheet?.operator ? 'down' : 'mayBeDown',
      { state },
      { on, since: downSince(operator), supplies, repair: () => start(operator) },
    );
    // If the kind has a sheet, another check reports the object.
    if (sheet || observed === undefined || generalHealthOf(object) === 'paused') return;
    const data = { generation: object.metadata.generation ?? 0, observed, operator: `${on.kind} ${on.name}` };
    const since = lastWritten(object.metadata, 'spec');
    report('stale', data, { since, related: [on], key: groupAndKindOf(object).group, standsAlone: true });
  },
});

/** A Deployment without replicas stays Available. Its controller writes the status when the last Pod goes. */
function downSince(operator: Operator): string | undefined {
  const available = operator.kind === 'Deployment' ? condition(operator, 'Available') : undefined;
  return available?.status === 'False' ? available.lastTransitionTime : lastWritten(operator.metadata, 'status');
}

const start = (operator: Operator): Repair =>
  isScaledToZero(operator)
    ? {
        fix: command`kubectl scale ${operator} --replicas=1`,
        warning: 'The operator applies all changes that have waited. Somebody may have stopped it on purpose.',
      }
    : { look: describe(operator) };
