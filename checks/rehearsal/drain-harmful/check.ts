import { Cluster } from 'kubefault/resources';
import { defineCheck, formatRef, groupBy, joinSome } from 'kubefault/sdk';
import { outcomeOf, rehearsed, Stage, showOutcomes } from 'kubefault/sdk/rehearsal';
import { type Problem, problemsOf } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'A drain finishes, and every workload gets its Pods back',
  severity: 'high',
  profile: 'rehearsal',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/',
  subject: Cluster,
  reads: rehearsed,
  messages: {
    blocks: 'blocks the drain of {nodes}: {reason}',
    mayBlock: { text: `can block the drain of {nodes}: {reason}`, confidence: 'suspected' },
    staysShort: 'stays short after the drain of {nodes}: {reason}',
    mayStayShort: { text: `can stay short after the drain of {nodes}: {reason}`, confidence: 'suspected' },
    shortWhileCordoned: { text: 'is short while {nodes} is cordoned: {reason}', severity: 'medium' },
    yields: {
      text: 'has a negative priority, and stays short after the drain of {nodes}: {reason}',
      severity: 'medium',
    },
    interrupted: {
      text: 'has no Ready Pod for a short time during the drain of {nodes}: {reason}',
      severity: 'medium',
    },
    returns: { text: 'can return to {nodes} after the drain: {reason}', severity: 'medium' },
  },
  repair: 'Remove the reason before the drain.',
  causedBy: { 'rehearsal/drain-harmful': 'related' },

  examine(_, context) {
    const { rehearsal: change } = context.settings;
    if (!change || change.action === 'loss') return context.skip('has no drain to rehearse');
    const stage = new Stage(change, context);
    const steps = change.action === 'upgrade' ? stage.nodes.map(node => [node]) : [stage.nodes];
    const outcomes = steps.map(nodes => outcomeOf(stage, nodes));
    showOutcomes(stage, outcomes);
    const problems = outcomes.flatMap(outcome => problemsOf(outcome, stage));
    for (const alike of groupBy(problems, ({ message, on }) => `${message} ${formatRef(on)}`).values()) {
      const { message, on, reason, repair, isConsequence } = alike[0] as Problem;
      const nodes = [...new Set(alike.flatMap(problem => problem.nodes))];
      const related = [...alike.flatMap(problem => problem.related), ...nodes.map(name => ({ kind: 'Node', name }))];
      const notCausedBy = isConsequence ? [] : ['rehearsal/drain-harmful'];
      const at = { on, standsAlone: true, related, notCausedBy, repair: () => repair };
      context.report(message, { nodes: joinSome(nodes, 3), reason }, at);
    }
  },
});
