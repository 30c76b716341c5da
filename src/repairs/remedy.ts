import type { Ref } from '../resources/resource.ts';
import type { Fix, Remedy } from '../results/result.ts';
import type { Repair } from '../sdk/commands.ts';
import { deletes, type NamedCluster, quoted, shellLine } from './shell-line.ts';
import { filledCommand, filledSentence, isSentence, type Values } from './template.ts';

/** What a check says about the repair of one finding. */
export interface ReportedRepair {
  /** The template of the check, the message or the report. */
  readonly template: string | undefined;
  readonly commands: Repair | undefined;
  readonly data: Values;
  /** The object that `{object}` names. */
  readonly object: Ref;
  readonly isSuspected: boolean;
  /** Says which tool manages the object. */
  readonly ownership?: string | undefined;
}

/** Can the command run as it is? */
export const isComplete = ({ fix }: Repair = {}): boolean => fix !== undefined && shellLine(fix).inputs.length === 0;

/** Writes the repair of a finding as reports have it. */
export function remedyOf(reported: ReportedRepair, connection: NamedCluster = {}): Remedy {
  const { template, commands, data, object, isSuspected, ownership } = reported;
  if (template !== undefined && !commands) {
    const advice =
      isSentence(template) && [filledSentence(template, data, object), ownership].filter(Boolean).join(' ');
    return { ...(advice && { advice }), repair: filledCommand(template, data, object, connection) };
  }
  const isUnsafe = isSuspected && commands?.fix !== undefined && deletes(commands.fix);
  const repair: Repair = isUnsafe ? { ...commands, fix: undefined } : (commands ?? {});
  const needsSentence = template !== undefined && isSentence(template) && !isComplete(repair);
  const ofCheck = repair.advice ?? (needsSentence ? filledSentence(template, data, object) : undefined);
  const advice = [ofCheck, ownership].filter(Boolean).join(' ');
  const fix = fixOf(repair, connection);
  const remedy: Remedy = {
    ...(fix && { fix }),
    ...(repair.look && { look: shellLine(repair.look, connection).line }),
    ...(repair.look?.node !== undefined && { lookNode: repair.look.node }),
    ...(advice && { advice }),
  };
  const line = inOneLine(remedy);
  return line === '' ? remedy : { ...remedy, repair: line };
}

function fixOf({ fix, warning }: Repair, connection: NamedCluster): Fix | undefined {
  if (!fix) return undefined;
  const { line, inputs } = shellLine(fix, connection);
  return {
    command: line,
    ...(fix.node !== undefined && { node: fix.node }),
    ...(inputs.length > 0 && { inputs }),
    ...(warning !== undefined && { warning }),
  };
}

/** The command comes last, so that no word of a sentence can become its argument. */
function inOneLine({ fix, look, lookNode, advice }: Remedy): string {
  const [sentences, node, command] = fix ? [fix.warning, fix.node, fix.command] : [advice, lookNode, look];
  const start = [sentences, node !== undefined && `On Node ${node}:`].filter(Boolean).join(' ');
  // People paste the whole line into a shell.
  const prose = start.replace(/\s+/g, ' ').replace(/\p{Cc}/gu, '\ufffd');
  return [/^[\w ./:@=,+-]*$/.test(prose) ? prose : quoted(prose), command].filter(Boolean).join(' ');
}
