import type { Ref } from '../resources/resource.ts';
import type { FoundScenario } from './find-scenarios.ts';
import type { ClusterRun } from './run-checks.ts';

/**
 * Can other scenarios run on the same cluster at the same time? Yes, if all expected findings are in the namespace of
 * the scenario. The scenario must also use the default options, because one run of the checks then serves all
 * scenarios.
 */
export const staysInNamespace = ({ name, scenario }: FoundScenario): boolean =>
  !scenario.allow &&
  !scenario.images &&
  !scenario.options &&
  !scenario.settings &&
  Object.values(scenario.fails).every(findings => findings.every(({ on }) => on.includes(` ${name}/`)));

/**
 * Returns a function that scenarios on one cluster call instead of `run`. Calls that come while a run lasts share the
 * next run. They cannot use the current run, because the cluster may have changed since its start.
 */
export function shareRuns(run: () => Promise<ClusterRun>): () => Promise<ClusterRun> {
  let endOfLastRun: Promise<unknown> = Promise.resolve();
  let nextRun: Promise<ClusterRun> | undefined;
  return () => {
    nextRun ??= endOfLastRun.then(() => {
      nextRun = undefined;
      return run();
    });
    endOfLastRun = nextRun.catch(() => {});
    return nextRun;
  };
}

/** Removes findings, gaps and undecided objects in the namespaces of other scenarios on the same cluster. */
export function withoutOthers<T extends Pick<ClusterRun, 'results' | 'causes'>>(
  run: T,
  others: ReadonlySet<string>,
): T {
  const isOfOthers = ({ kind, namespace, name }: Ref): boolean =>
    others.has(kind === 'Namespace' ? name : (namespace ?? ''));
  const results = run.results.flatMap(result => {
    const findings = result.findings.filter(({ on }) => !isOfOthers(on));
    const undecided = result.undecided.filter(({ on }) => on.length === 0 || !on.every(isOfOthers));
    // The key of a document begins with a namespace.
    const gaps = result.gaps.filter(({ namespace, key }) => !others.has(namespace ?? key?.split('/')[0] ?? ''));
    const countBefore = result.findings.length + result.undecided.length + result.gaps.length;
    const countAfter = findings.length + undecided.length + gaps.length;
    // If only other scenarios made the check fail, its verdict `fail` is wrong here. So the whole result is removed.
    const hadOnlyProblemsOfOthers = countBefore > 0 && countAfter === 0 && !result.error;
    return hadOnlyProblemsOfOthers ? [] : [{ ...result, findings, undecided, gaps }];
  });
  const findingsOfOthers = run.results.flatMap(({ findings }) => findings.filter(({ on }) => isOfOthers(on)));
  const idsOfOthers = new Set(findingsOfOthers.map(({ id }) => id));
  return { ...run, results, causes: run.causes.filter(({ finding }) => !idsOfOthers.has(finding)) };
}
