import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Kind } from 'kind-node-wrapper';
import type { Fix } from '../results/result.ts';
import type { ClusterRun } from './run-checks.ts';

/**
 * The commands that a person would paste: the fix of the first cause. If the same check is the cause on further objects,
 * such as each Node, their fixes follow. Empty: the first cause has no complete command.
 */
export function printedFixes({ results, causes }: Pick<ClusterRun, 'results' | 'causes'>): readonly Fix[] {
  const findingsOfCheck = results.find(({ findings }) =>
    findings.some(({ id }) => id === causes[0]?.finding),
  )?.findings;
  const fixes = causes
    .flatMap(({ finding }) => findingsOfCheck?.filter(({ id }) => id === finding) ?? [])
    .map(({ fix }) => fix);
  const complete = fixes.flatMap(fix => (fix && !fix.inputs ? fix : []));
  return complete.length === fixes.length ? [...new Map(complete.map(fix => [JSON.stringify(fix), fix])).values()] : [];
}

/** The commands without the kubeconfig, which is another file in each run. */
export const commandsOf = (fixes: readonly Fix[]): readonly string[] =>
  fixes.map(({ command }) => command.replace(/ --kubeconfig (?:'[^']*'|\S+)/g, ''));

/** Runs a command exactly as printed: in a shell of this machine, or of its Node. Rejects if the command fails. */
export async function runPrinted({ command, node }: Fix, kind: Kind, signal: AbortSignal): Promise<void> {
  if (node !== undefined) await kind.exec(node, ['sh', '-c', command], { signal });
  // Without this variable, a command that lacks its kubeconfig would change the current cluster of the user.
  else
    await promisify(execFile)('sh', ['-c', command], {
      signal,
      timeout: 180_000,
      env: { ...process.env, KUBECONFIG: '/dev/null' },
    });
}

/**
 * Commands that try the other printed commands without a change: the `look` of the first cause, and each other complete
 * fix of kubectl with `--dry-run=server`. Commands that name a Pod are left out, because a Pod can be gone at any time.
 */
export function trials(run: Pick<ClusterRun, 'results' | 'causes'>): readonly Fix[] {
  const findings = run.results.flatMap(({ findings }) => findings);
  const proven = new Set(printedFixes(run).map(({ command }) => command));
  const dryRuns = findings.flatMap(({ fix }) => {
    const isTried = fix && !fix.inputs && !proven.has(fix.command) && !/ [|&]| pods?[/ ]/.test(fix.command);
    const canDryRun = isTried && /^kubectl (?!rollout (?:restart|resume)|certificate|exec)/.test(fix.command);
    return canDryRun ? { command: `${fix.command} --dry-run=server` } : [];
  });
  const { look, lookNode } = findings.find(({ id }) => id === run.causes[0]?.finding) ?? {};
  const looks = look === undefined ? [] : [{ command: look, ...(lookNode !== undefined && { node: lookNode }) }];
  return [...looks, ...dryRuns];
}
