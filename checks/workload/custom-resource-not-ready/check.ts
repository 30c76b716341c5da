import {
  AddOnResource,
  aboutCustomObject,
  command,
  defineCheck,
  groupAndKindOf,
  ofCustomObjects,
  pastRun,
  type Repair,
  sheetHealthOf,
  sheetOf,
} from 'kubefault/sdk';

const showControllers = (): Repair => ({ look: command`kubectl get deployments,statefulsets -A` });

export default defineCheck({
  version: 2,
  title: 'Every custom object whose kind has a sheet is ready',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/',
  subject: AddOnResource,
  ignores: ['being-deleted'],
  ...ofCustomObjects,
  grace: '2m',
  messages: {
    notReady: { text: 'is not ready: {problem}', severity: 'high' },
    degraded: 'has a problem: {problem}',
    progressing: { text: 'is in progress: {problem}', severity: 'low' },
    ignored: {
      text: 'has no status, because no controller has reconciled it',
      repair: 'Start or repair the controller for {kind} objects.',
    },
    behind: {
      text: 'is at generation {generation}, but its observedGeneration is {observed}',
      severity: 'low',
      repair: 'Correct the error in the log of the controller for {kind} objects.',
    },
    notApplied: {
      text: 'has a change that is not live: its generation is {generation}, and its observedGeneration is {observed}',
      severity: 'high',
      repair: 'Start the controller for {kind} objects, or correct the error in its log.',
    },
  },
  repair: 'Correct the problem that the conditions and the events of the object name.',

  examine(object, { hasLasted, list, older, report, settings, skip }) {
    const { kind, metadata } = object;
    const sheet = sheetOf(groupAndKindOf(object), settings.customResources);
    const health = sheet && sheetHealthOf(object, sheet, { older, hasLasted });
    if (!health || health.state === 'not-understood') return skip('has a status that its sheet does not describe');
    if (health.state === 'normal') return skip(`is in a state that is meant: ${health.rule}`);
    if (health.state === 'healthy' || health.state === 'not-failing') return;
    const { addedIn = '0.2.0' } = sheet;
    const about = { ...aboutCustomObject(object, settings), addedIn };
    // Waivers and baselines hold the ids of the findings that version 1 gave.
    const asBefore = addedIn === '0.2.0' ? about : { ...about, key: undefined, standsAlone: false };
    const waits = { related: [], repair: showControllers, grace: '10m' } as const;
    if (health.state === 'no-status')
      return report('ignored', { kind }, { ...asBefore, ...waits, since: metadata.creationTimestamp });
    if (health.state === 'behind') {
      const data = { kind, generation: metadata.generation ?? 0, observed: health.observed };
      const at = { ...waits, since: health.since };
      return sheet.deploys
        ? report('notApplied', data, { ...about, ...at, addedIn: '0.2.0' })
        : report('behind', data, { ...asBefore, ...at });
    }
    const { state, text: problem, since, deadline } = health;
    const past = pastRun(object, since, { list, older });
    if (past) return skip(past);
    // Controllers write the time anew with each attempt. An object without any time has no grace to wait for.
    const grace = deadline ?? (since === undefined ? 0 : undefined);
    const at = { since, recurs: true, ...(grace !== undefined && { grace }) };
    if (state === 'down') report('notReady', { problem }, { ...asBefore, ...at });
    else report(state, { problem }, { ...about, ...at, addedIn: '0.2.0' });
  },
});
