import {
  aboutCustomObject,
  CustomResource,
  defineCheck,
  generalHealthOf,
  groupAndKindOf,
  ofCustomObjects,
  pastRun,
  problemIn,
  sheetHealthOf,
  sheetOf,
} from 'kubefault/sdk';

const reasonsToSkip = {
  paused: 'is paused, or scaled to zero',
  'no-status': 'has no status',
  'not-understood': 'has a status that no rule understands',
} as const;

export default defineCheck({
  version: 1,
  title: 'No custom object reports a failure in its status',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/',
  subject: CustomResource,
  ignores: ['being-deleted'],
  ...ofCustomObjects,
  grace: '10m',
  messages: { fails: { text: 'reports a failure: {problem}', confidence: 'suspected' } },
  repair:
    'Correct the problem that the status and the events of the object name. If this state is normal, say so in a sheet under customResources of the configuration.',

  examine(object, { hasLasted, list, older, report, settings, skip }) {
    const sheet = sheetOf(groupAndKindOf(object), settings.customResources);
    const isLeftOpen =
      !sheet || ['not-understood', 'not-failing'].includes(sheetHealthOf(object, sheet, { older, hasLasted }).state);
    if (!isLeftOpen) return skip('is examined by its sheet');
    const health = generalHealthOf(object);
    if (health === 'healthy') return;
    if (typeof health === 'string') return skip(reasonsToSkip[health]);
    const { text: problem, since } = problemIn(object, [health]);
    const past = pastRun(object, since, { list, older });
    if (past) return skip(past);
    // Controllers write the time anew with each attempt. An object without any time has no grace to wait for.
    report(
      'fails',
      { problem },
      { ...aboutCustomObject(object, settings), since, recurs: true, ...(since === undefined && { grace: 0 }) },
    );
  },
});
