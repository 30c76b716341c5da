import { nameOf } from '../evidence/document-table.ts';
import type { ReadStep } from '../evidence/evidence-reader.ts';
import { remedyOf } from '../repairs/remedy.ts';
import type { NamedCluster } from '../repairs/shell-line.ts';
import { remedyTexts } from '../reporters/remedy-lines.ts';
import { oneLine } from '../reporters/untrusted.ts';
import { kindOf } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import type { Where } from '../resources/where.ts';
import type { ObjectFinding } from '../runner/examination.ts';
import type { ExamineOptions } from '../runner/examine-options.ts';
import { configuredGrace } from '../runner/parse-options.ts';
import type { Registered } from '../runner/registry.ts';
import { causedByOf } from '../runner/registry.ts';
import { reportedRepair } from '../runner/repair.ts';
import type { Traced } from '../runner/trace.ts';
import { formatLabels } from '../sdk/text.ts';
import { formatDuration, parseDuration } from '../text/duration.ts';
import { plural } from '../text/plural.ts';
import type { Bundle } from './load-bundle.ts';

/** Prints what a check read about one object, which grace and options applied, and what the check reported. */
export function explanationText(
  { id, check }: Registered,
  { options, grace }: Pick<ExamineOptions, 'options' | 'grace'>,
  { subject, steps, examination }: Traced,
  connection: NamedCluster = {},
): string {
  const graceOfCheck = configuredGrace(check, options) ?? parseDuration(check.grace ?? '0s') ?? 0;
  const appliedGrace = grace === undefined ? graceOfCheck : Math.min(graceOfCheck, grace);
  const applied = [
    `grace ${formatDuration(appliedGrace)}`,
    ...Object.entries(options).map(([name, value]) => `option ${name} = ${formatOption(check.options?.[name], value)}`),
  ];
  const lines = [
    `${id}@${check.version} on ${formatRef(subject)}`,
    `  ${check.title}`,
    '',
    'Read',
    ...(steps.length > 0 ? steps.map(step => `  ${describeStep(step)}`) : ['  nothing but the object itself']),
    '',
    'Applied',
    ...applied.map(line => `  ${line}`),
    '',
    'Reported',
    ...describeExamination(examination, connection).map(line => `  ${line}`),
  ];
  return `${lines.map(oneLine).join('\n')}\n`;
}

/** Prints the value of an option. `schema` is the JSON Schema of the option. */
const formatOption = (schema: { readonly [keyword: string]: unknown } | undefined, value: unknown): string =>
  schema?.['format'] === 'duration' && typeof value === 'number' ? formatDuration(value) : JSON.stringify(value);

/** One line about a list, an object, a document or a gap that the check read. */
function describeStep(step: ReadStep): string {
  switch (step.at) {
    case 'list':
      return `${plural(step.found, kindOf(step.resource))}${describeWhere(step.where)}`;
    case 'object':
      return `${formatRef(step.on)}: ${step.found ? 'found' : 'does not exist'}`;
    case 'document':
      return nameOf(step.want);
    case 'gap':
      return `not seen: ${step.gap.detail}${step.gap.remedy ? ` (${step.gap.remedy})` : ''}`;
  }
}

/** The restrictions of a list: ` in namespace shop, with labels app=cart`. */
function describeWhere({ namespace, labels, owner, node }: Where): string {
  const parts: string[] = [];
  if (namespace !== undefined) parts.push(`in namespace ${namespace}`);
  if (node !== undefined) parts.push(`on Node ${node}`);
  if (owner) parts.push(`of ${formatRef(owner)}`);
  if (labels) parts.push(`with labels ${describeSelector(labels) || '(any)'}`);
  return parts.length > 0 ? ` ${parts.join(', ')}` : ' in the whole cluster';
}

function describeSelector({ matchLabels, matchExpressions }: NonNullable<Where['labels']>): string {
  const expressions = (matchExpressions ?? []).map(({ key, operator, values = [] }) =>
    [key, operator, ...values].join(' '),
  );
  return [formatLabels(matchLabels ?? {}), ...expressions].filter(Boolean).join(', ');
}

/** Everything that a check said about one object, in lines. */
function describeExamination(
  { reported, skipped, undecided, gaps, error }: Traced['examination'],
  connection: NamedCluster,
): readonly string[] {
  const lines = [
    ...reported.flatMap(finding => describeFinding(finding, connection)),
    ...[...skipped.keys()].map(reason => `not applicable: it ${reason}`),
    ...[...undecided.keys()].map(reason => `cannot tell: ${reason}`),
    ...gaps.map(({ detail, remedy }) => `cannot tell: ${detail}${remedy ? ` (${remedy})` : ''}`),
    ...(error === undefined ? [] : [`the check crashed: ${error instanceof Error ? error.message : 'unknown error'}`]),
  ];
  return lines.length > 0 ? lines : ['nothing: the object is healthy'];
}

/** The text of a finding, then its message, age and state, its related objects and its evidence. */
function describeFinding(finding: ObjectFinding, connection: NamedCluster): readonly string[] {
  const { message, severity, confidence, on, text, since, state, grace, settles, related, evidence } = finding;
  const about = [
    `message ${message}`,
    ...(confidence === 'suspected' ? ['suspected'] : []),
    since === undefined ? 'of unknown age' : `since ${since}`,
    ...(grace > 0 ? [`grace ${formatDuration(grace)}`] : []),
    state === 'settled'
      ? 'it counts'
      : `unsettled${settles === undefined ? '' : `, counts from ${new Date(settles).toISOString()}`}`,
  ];
  return [
    `${severity}: ${formatRef(on)}: ${text}`,
    `  ${about.join(' · ')}`,
    ...(related.length > 0 ? [`  related: ${related.map(formatRef).join(', ')}`] : []),
    ...evidence.map(line => `  | ${line}`),
    ...remedyTexts({ on, ...remedyOf(reportedRepair(finding), connection) }).map(line => `  ${line}`),
  ];
}

/**
 * Prints which checks can explain the findings of a check directly, and which findings this check can explain. A failure
 * mode without a check is left out, because a report never names it.
 */
export function causesText(id: string, { registered, pending }: Pick<Bundle, 'registered' | 'pending'>): string {
  const causesByEffect = causedByOf(registered);
  const causes = Object.keys(causesByEffect.get(id) ?? pending[id]?.causedBy ?? {}).filter(name =>
    causesByEffect.has(name),
  );
  const effects = [...causesByEffect].filter(([, causedBy]) => causedBy?.[id] !== undefined).map(([name]) => name);
  const parts = { 'May be explained by': causes, 'May explain': effects };
  return Object.entries(parts)
    .filter(([, names]) => names.length > 0)
    .map(
      ([title, names]) =>
        `\n${title}\n${names
          .toSorted()
          .map(name => `  ${name}\n`)
          .join('')}`,
    )
    .join('');
}
