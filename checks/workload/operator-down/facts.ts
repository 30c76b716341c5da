import { DaemonSet, Deployment, StatefulSet } from 'kubefault/resources';
import { type CustomObject, groupBy, type Reader } from 'kubefault/sdk';

export const kindsOfOperators = [Deployment, StatefulSet, DaemonSet] as const;
export type Operator = Deployment | StatefulSet | DaemonSet;

/** Charts put the name of a release before the name of a workload. These labels keep the plain name. */
const nameLabels = ['app.kubernetes.io/name', 'app', 'name'];

/** Some charts give these labels to other components too. Such a component stays Ready while the operator is down. */
const otherComponent =
  /(?:^|-)(?:cainjector|dashboard|metrics|metrics-apiserver|node-agent|rbac-manager|restic|ui|webhooks?)$/;

/** A fact for `derive`: the workloads by each of their names. */
export function workloadsByName({
  list,
}: Reader<(typeof kindsOfOperators)[number]>): ReadonlyMap<string, readonly Operator[]> {
  const named = kindsOfOperators.flatMap(resource =>
    list(resource).flatMap(workload => {
      const { name, labels = {} } = workload.metadata;
      const byLabel = otherComponent.test(name) ? [] : nameLabels.flatMap(label => labels[label] ?? []);
      return [...new Set([name, ...byLabel])].map(each => ({
        name: each,
        workload,
      }));
    }),
  );
  return new Map(
    [...groupBy(named, ({ name }) => name)].map(([name, same]) => [name, same.map(({ workload }) => workload)]),
  );
}

/** The name of a field manager is that of its program. Many operators keep the name that their template gave them. */
const meaninglessNames = /^(?:app|controller|main|manager|operator|kubectl.*)$/;

/** The programs that have written the status of an object. */
export const statusWritersOf = ({ metadata: { managedFields = [] } }: CustomObject): readonly string[] =>
  managedFields.flatMap(({ manager, owns }) =>
    manager && owns.includes('status') && !meaninglessNames.test(manager) ? manager : [],
  );

export const hasReadyPod = (operator: Operator): boolean =>
  ((operator.kind === 'DaemonSet' ? operator.status?.numberReady : operator.status?.readyReplicas) ?? 0) > 0;

export const isScaledToZero = (operator: Operator): boolean =>
  operator.kind !== 'DaemonSet' && operator.spec?.replicas === 0;
