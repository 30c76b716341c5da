import { condition, defineCheck, describe, excerpt } from 'kubefault/sdk';
import { Backup } from '../../../resources/backup.ts';

export default defineCheck({
  version: 1,
  title: 'Every Backup is Ready',
  severity: 'high',
  profile: 'workloads',
  // The page of your operator that describes the problem.
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/',
  subject: Backup,
  ignores: ['being-deleted'],
  grace: '5m',
  since: { condition: 'Ready' },
  messages: { notReady: 'is not Ready: {problem}' },
  repair: 'Correct what the condition Ready and the events report.',

  examine(backup, { cannotTell, report }) {
    const ready = condition(backup, 'Ready');
    if (!ready) return cannotTell('has no condition Ready');
    if (ready.status === 'True') return;
    const problem = excerpt(ready.message || ready.reason || 'its controller gives no reason');
    report('notReady', { problem }, { repair: () => ({ look: describe(backup) }) });
  },
});
