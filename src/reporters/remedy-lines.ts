import { formatRef } from '../resources/to-ref.ts';
import type { Change, ChangedField, Finding, Remedy } from '../results/result.ts';
import { formatDuration } from '../text/duration.ts';

/** One line below a finding. A line with a label is a command, which no format may wrap. */
export interface RemedyLine {
  readonly label?: 'fix' | 'look';
  readonly text: string;
}

/** What was changed, the advice, and the commands of a finding. `asOf` is the time of the cluster. */
export function remedyLines(finding: Remedy & Pick<Finding, 'on'>, asOf?: string): readonly RemedyLine[] {
  const { change, advice, fix, look, lookNode, repair } = finding;
  const lookLines = commandLines('look', look, lookNode);
  // Reports of version 1.2, and the templates of plugins, have only `repair`.
  const isOnlyText = !(fix ?? look ?? advice);
  return [
    ...(change ? [{ text: changeText(change, finding, asOf) }] : []),
    // GitHub Actions obeys a line that begins with `::`.
    ...(advice ? [{ text: advice.replace(/^[\s:]+/, '') }] : []),
    ...lookLines,
    ...(fix?.warning ? [{ text: `warning: ${fix.warning}` }] : []),
    ...commandLines('fix', isOnlyText ? repair : fix?.command, fix?.node),
  ];
}

const commandLines = (label: 'fix' | 'look', text: string | undefined, node: string | undefined): RemedyLine[] =>
  text === undefined ? [] : [...(node === undefined ? [] : [{ text: `On Node ${node}:` }]), { label, text }];

/** The lines as plain text: `fix: kubectl uncordon worker-1`. */
export const remedyTexts = (...args: Parameters<typeof remedyLines>): readonly string[] =>
  remedyLines(...args).map(({ label, text }) => (label ? `${label}: ${text}` : text));

const maxNamed = 3;

/** `changed 2m ago by kubectl-set, revision 1 to 2: requests.cpu 10m to 100. Revision 1 is still Ready` */
export function changeText(change: Change, { on }: Pick<Finding, 'on'>, asOf: string | undefined): string {
  const { source, at, by, revision, fields, count } = change;
  const age = Date.parse(asOf ?? '') - Date.parse(at ?? '');
  const when = age >= 0 ? `${formatDuration(age)} ago` : at && `at ${at}`;
  const object = formatRef(change.on) !== formatRef(on) && formatRef(change.on);
  const start = [object, 'changed', when, by && `by ${by}`].filter(Boolean).join(' ');
  const since = {
    revision: `, revision ${revision?.from} to ${revision?.to}`,
    'last-applied': ', after the last kubectl apply',
    history: ', after the earlier recording',
    managedFields: '',
  }[source];
  const containers = new Set(fields.map(({ path }) => /ontainers\[[^\]]*\]/.exec(path)?.[0]).filter(Boolean));
  const named = fields.slice(0, maxNamed).map(field => fieldText(field, containers.size === 1));
  const values = [...named, ...(count > named.length ? [`${count - named.length} more`] : [])].join(', ');
  const ready = revision?.isFromReady ? `. Revision ${revision.from} is still Ready` : '';
  return `${start}${since}${values && `: ${values}`}${ready}`;
}

function fieldText({ path, from, to }: ChangedField, isOneContainer: boolean): string {
  const short = path.replace(/^(?:spec\.)?(?:.*template\.spec\.)?/, '');
  const name = isOneContainer ? short.replace(/^containers\[[^\]]*\]\.(?:resources\.)?/, '') : short;
  if (from === undefined) return `${name} set to ${to}`;
  if (to === undefined) return `${name} ${from} removed`;
  return from === to ? `${name} ${to}` : `${name} ${from} to ${to}`;
}
