import type { ExaminationReads } from '../evidence/evidence-reader.ts';
import { isOlder } from '../evidence/interval.ts';
import type { Shown } from '../sdk/check.ts';
import { parseDuration } from '../text/duration.ts';
import type { ObjectFinding } from './examination.ts';

import type { ExamineOptions } from './examine-options.ts';
import type { AnyCircumstances, FindingBuilder } from './finding-builder.ts';
import { Misuse, type Subject, Undecided } from './subject.ts';

/**
 * Creates the second argument of `examine`: see `Context` of the SDK. One context serves all subjects, because a large
 * cluster has millions of examinations. `current` returns the subject that is being examined.
 */
export function contextOf(
  reader: object,
  reads: ExaminationReads,
  findings: FindingBuilder,
  { namespaces, options, settings }: ExamineOptions,
  current: () => Subject,
  shown: Shown[],
): object {
  function older(timestamp: string, than: string | number): boolean {
    const limit = typeof than === 'number' ? than : parseDuration(than);
    if (limit === undefined || Number.isNaN(limit))
      throw new Misuse(`older() needs a duration such as "90s", found ${than}`);
    const { now } = reads;
    const answer = isOlder(timestamp, limit, now);
    const reachesLimit = Date.parse(timestamp) + limit;
    if (answer === false) reads.expires = Math.min(reads.expires, reachesLimit);
    if (answer !== undefined) return answer;
    const reason = Number.isNaN(reachesLimit)
      ? 'a timestamp is not RFC 3339'
      : 'an age is too close to its threshold to decide. For a recording, set its exact time with --captured-at';
    // If the time is known, the age passed its limit while the evidence was read. Another look can decide.
    current().noteUndecided(reason, Number.isFinite(now.to - now.from) ? reachesLimit : undefined);
    throw new Undecided(reason);
  }

  return Object.freeze({
    ...reader,
    options,
    settings,
    namespaces,

    get absent() {
      return current().absent;
    },

    report(message: string, data: ObjectFinding['data'], at: AnyCircumstances = {}): void {
      const subject = current();
      const finding = findings.ofReport(subject, message, data, at);
      subject.reports ??= [];
      const findRelated = typeof at.related === 'function' ? at.related : undefined;
      subject.reports.push({
        finding: at.unless ? { ...finding, mayBeMeant: true } : finding,
        findRelated,
        findSupplied: at.supplies,
        unless: at.unless,
      });
    },

    skip(reason: string): void {
      current().skipped = reason;
    },

    cannotTell(reason: string, when?: { readonly since: string; readonly grace: AnyCircumstances['grace'] }): void {
      current().noteUndecided(reason, when && Date.parse(when.since) + findings.graceOf(when.grace));
    },

    show(part: Shown): void {
      shown.push(part);
    },

    older,

    hasLasted(since: string | undefined, grace: AnyCircumstances['grace']): boolean {
      const limit = findings.effectiveGrace(grace);
      return limit === 0 || (since !== undefined && older(since, limit));
    },
  });
}
