import { blockReasonOfFinding } from '../../results/gate.ts';
import type { Finding } from '../../results/result.ts';
import type { Case } from '../cases.ts';
import type { WholeRun } from '../whole-run.ts';
import { type Markup, markup } from './markup.ts';

export type Status = Case['status'];

interface StatusText {
  /** A character for readers who cannot see the colours. */
  readonly shape: string;
  readonly label: string;
  /** Says in the legend what the status means. Continues after "The check". */
  readonly means: string;
}

/** How the page shows each status. The worst status comes first. */
export const statuses: Readonly<Record<Status, StatusText>> = {
  fails: { shape: '✗', label: 'blocks', means: 'has a finding that blocks' },
  blind: { shape: '?', label: 'undecided', means: 'could not tell, and therefore blocks' },
  noted: { shape: '•', label: 'noted', means: 'has findings or gaps that do not block' },
  passes: { shape: '✓', label: 'passes', means: 'saw everything, and found nothing' },
  skipped: { shape: '–', label: 'skipped', means: 'was not selected, or had nothing to examine' },
};

export function statusTag(status: Status): Markup {
  const { shape, label } = statuses[status];
  return markup`<span class="status ${status}"><span aria-hidden="true">${shape} </span>${label}</span>`;
}

/** The status that a check would have if this finding were its only one. */
export function statusOf(finding: Finding, { start }: WholeRun): Status {
  const reason = blockReasonOfFinding(finding, start.failOn, start.failOnNew);
  if (reason === 'finding') return 'fails';
  return reason === 'could-not-tell' ? 'blind' : 'noted';
}
