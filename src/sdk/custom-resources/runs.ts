import type { Where } from '../../resources/where.ts';
import type { CustomObject } from './fields.ts';
import { anyOwnerOf, type SameKind, sameKindAs } from './resources.ts';
import type { IsOlder } from './rule.ts';

/** Matches kinds whose objects are single attempts. Controllers keep failed attempts as a history. */
const kindOfRun =
  /(?:Backup|Restore|Run|(?<!Cron|Scaled)Job|(?<!Cron)Workflow|Snapshot|Request|Order|Build|Experiment|Revision)$/;

const isRun = (kind: string): boolean => kindOfRun.test(kind) && !kind.startsWith('Scheduled');

/** Milliseconds after which a failed run without successors is history. */
const week = 7 * 86_400_000;

/** What the runs of one series have in common. Undefined: the run stands alone. */
function seriesOf(object: CustomObject): string | undefined {
  const { labels = {}, generateName } = object.metadata;
  const [, schedule] = Object.entries(labels).find(([key]) => /(?:schedule|cron)[\w-]*$/i.test(key)) ?? [];
  const owner = anyOwnerOf(object);
  return owner ? `${owner.kind} ${owner.name}` : (schedule ?? generateName);
}

/** Says why a failed run, such as a Backup or a Workflow, is history. Undefined: the object is no such run. */
export function pastRun(
  object: CustomObject,
  failedAt: string | undefined,
  {
    list,
    older,
  }: { readonly list: (kind: SameKind, where: Where) => readonly CustomObject[]; readonly older: IsOlder },
): string | undefined {
  const { namespace, creationTimestamp: created } = object.metadata;
  if (!isRun(object.kind) || created === undefined) return undefined;
  // The run above says whether the failure is history.
  if (isRun(anyOwnerOf(object)?.kind ?? '')) return 'is a step of another run';
  const series = seriesOf(object);
  if (series === undefined)
    return failedAt && older(failedAt, week) ? 'is a single run that failed over a week ago' : undefined;
  const isNewer = (other: CustomObject): boolean =>
    (other.metadata.creationTimestamp ?? '') > created && seriesOf(other) === series;
  return list(sameKindAs(object), { namespace }).some(isNewer) ? 'has a newer run' : undefined;
}
