import { EventsOf } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, describe, excerpt, formatEvent, toRef } from 'kubefault/sdk';
import { handledElsewhere, isSevere, knownProblems, meansHealthy, problemEvents } from './facts.ts';

export default defineCheck({
  version: 3,
  title: 'No Node has a problem condition, such as from node-problem-detector',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/monitor-node-health/',
  subject: Node,
  ignores: ['being-deleted'],
  enriches: [EventsOf],
  options: {
    problemConditions: {
      description: 'Condition types for which True is a problem',
      type: 'array',
      items: { type: 'string' },
      default: knownProblems,
    },
    ignoreConditions: {
      description: 'Condition types that are not a problem, or that other checks examine',
      type: 'array',
      items: { type: 'string' },
      default: handledElsewhere,
    },
    unknownTypes: {
      description: 'How to report a problem of any other type: fail (medium), warn (low) or ignore',
      type: 'string',
      enum: ['fail', 'warn', 'ignore'],
      default: 'warn',
    },
    maxHeartbeatAge: {
      description: 'A condition with an older lastHeartbeatTime is stale: its detector is gone',
      type: 'string',
      format: 'duration',
      default: '1h',
    },
  },
  messages: {
    severe: { text: 'has the problem condition {type}: {reason}', severity: 'high' },
    problem: 'has the problem condition {type}: {reason}',
    unlisted: {
      text: 'has the condition {type}={status}, which may be a problem: {reason}',
      severity: 'low',
      repair: 'Repair what the condition reports. If it is not a problem, add {type} to the option ignoreConditions.',
    },
  },
  repair: 'Cordon and drain Node {object.name}. Then repair or replace the machine.',

  examine(node, { cannotTell, older, options, report, skip }) {
    const { ignoreConditions, maxHeartbeatAge, problemConditions, unknownTypes } = options;
    const isListed = (type: string) => problemConditions.includes(type);
    const found = (node.status?.conditions ?? []).filter(({ type = '' }) => !ignoreConditions.includes(type));
    const relevant = found.filter(({ type = '' }) => isListed(type) || unknownTypes !== 'ignore');
    if (relevant.length === 0) return skip('has no condition from a problem detector');
    const fresh = relevant.filter(
      ({ lastHeartbeatTime: renewed, lastTransitionTime: written }) =>
        // Some controllers write a condition once, and never renew the condition.
        !renewed || !written || renewed === written || !older(renewed, maxHeartbeatAge),
    );
    if (fresh.length === 0) return skip('has only stale conditions from a problem detector');
    if (fresh.some(({ type, status = '' }) => !type || !['True', 'False', 'Unknown'].includes(status)))
      cannotTell('a condition has no type, or an invalid status');
    for (const { type = '', status = '', reason, message, lastTransitionTime: since } of fresh) {
      const data = { type: excerpt(type, 80), status, reason: excerpt([reason, message].filter(Boolean).join(': ')) };
      const at = { key: type, since, repair: () => ({ look: describe(node) }) };
      if (isListed(type)) {
        if (status === 'True') report(isSevere(type) ? 'severe' : 'problem', data, at);
      } else if (status === (meansHealthy(type) ? 'False' : 'True'))
        report(unknownTypes === 'fail' ? 'problem' : 'unlisted', data, at);
    }
  },

  evidence: (node, { read }) =>
    read(EventsOf, toRef(node))
      .filter(({ reason = '' }) => problemEvents.includes(reason))
      .map(formatEvent),
});
