import { InvalidArgumentError, Option } from 'commander';
import { failure } from '../errors.ts';
import { parseDuration } from '../text/duration.ts';

/**
 * Creates an option that an environment variable can set too: KUBEFAULT_REQUEST_TIMEOUT sets `--request-timeout`. An
 * empty variable sets nothing, because pipelines define variables without a value.
 *
 * @throws KubefaultError if the variable of a switch is neither true nor false.
 */
export function envOption(flags: string, text: string): Option {
  const option = new Option(flags, text);
  const name = variableOf(option);
  const value = process.env[name] ?? '';
  // Commander turns a switch on if its variable exists, even if the value is "false".
  const isOff = value !== '' && option.isBoolean() && !isTrue(name, value);
  if (value === '' || isOff) delete process.env[name];
  return option.env(name);
}

/** Reads the value of an environment variable that is true or false. */
function isTrue(name: string, value: string): boolean {
  if (/^(true|1|yes|on)$/i.test(value)) return true;
  if (/^(false|0|no|off)$/i.test(value)) return false;
  throw failure('ERR_USAGE', { detail: `${name} must be true or false, found "${value}"`, command: 'run' });
}

/** The environment variable of an option: `KUBEFAULT_REQUEST_TIMEOUT` for `--request-timeout`. */
const variableOf = (option: Option): string =>
  `KUBEFAULT_${option.name().replace(/^no-/, '').replaceAll('-', '_').toUpperCase()}`;

/** Creates an option that names a cluster. An empty value is an error, because the default can be another cluster. */
export function clusterOption(flags: string, text: string): Option {
  const option = new Option(flags, text);
  return option.env(variableOf(option)).argParser(notEmpty);
}

/** Creates a `clusterOption` that can be given only once. Otherwise only the last cluster would be examined. */
export const oneClusterOption = (flags: string, text: string): Option =>
  clusterOption(flags, text).argParser((value: string, before?: unknown) => {
    if (before !== undefined)
      throw new InvalidArgumentError(`The flag is given twice, so ${before} would not be examined.`);
    return notEmpty(value);
  });

function notEmpty(value: string): string {
  if (value === '') throw new InvalidArgumentError('The value is empty, and the default may be another cluster.');
  return value;
}

export function parseCount(value: string): number {
  const number = Number(value);
  if (!Number.isInteger(number) || number < 1) throw new InvalidArgumentError('Expected an integer above 0.');
  return number;
}

/** Collects the values of an option that can be given several times. */
export const repeatable = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** Collects the values of an option that can be given several times. Each value can be a list with commas. */
export function commaSeparated(value: string, before: readonly string[] = []): readonly string[] {
  const parts = value
    .split(',')
    .map(part => part.trim())
    .filter(Boolean);
  if (parts.length === 0) throw new InvalidArgumentError('The value is empty.');
  return [...before, ...parts];
}

/**
 * Converts a duration from a flag or from the configuration to milliseconds. `flag` and `command` are for errors.
 *
 * @throws KubefaultError if the text is not a duration, or if the duration is a time limit of 0.
 */
export function durationOf(text: string, flag: string, command?: string): number;
export function durationOf(text: string | undefined, flag: string, command?: string): number | undefined;
export function durationOf(text: string | undefined, flag: string, command = 'run'): number | undefined {
  if (text === undefined) return undefined;
  const milliseconds = parseDuration(text);
  if (milliseconds === undefined)
    throw failure('ERR_USAGE', {
      detail: `${flag} takes a duration such as 90s or 1h30m, found "${text}"`,
      command,
    });
  if (milliseconds === 0 && flag.endsWith('timeout'))
    throw failure('ERR_USAGE', { detail: `${flag} must be longer than 0s`, command });
  return milliseconds;
}
