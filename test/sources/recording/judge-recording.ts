import builtin from '../../../checks/index.ts';
import type { CheckResult } from '../../../src/results/result.ts';
import { parseOptions } from '../../../src/runner/parse-options.ts';
import { openSnapshot } from '../../../src/sources/recording/snapshot.ts';
import { runChecks } from '../../runner/run-checks.ts';

export interface Examination {
  readonly exit: number;
  readonly results: ReadonlyMap<string, CheckResult>;
}

/** Runs all checks over a recording as `kubefault run --profile all --grace 0s` does. */
export async function judgeRecording(path: string, capturedAt: string): Promise<Examination> {
  const source = await openSnapshot({ path, capturedAt });
  const options = { source, grace: 0, timeout: 60_000 };
  const events = await runChecks(builtin.checks, { ...options, optionsOf: ({ check }) => parseOptions(check) });
  const results = new Map<string, CheckResult>();
  let exit = 4;
  for (const event of events) {
    if (event.type === 'check') results.set(event.result.check.id, event.result);
    if (event.type === 'end') exit = event.exit;
  }
  return { exit, results };
}
