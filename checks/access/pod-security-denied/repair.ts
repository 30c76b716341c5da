import type { Namespace } from 'kubefault/resources';
import { command, lastManaged, type PodController, type Repair } from 'kubefault/sdk';

interface Refused {
  readonly workload: PodController;
  readonly message: string;
}

/** Matches violations that the level baseline allows. https://kubernetes.io/docs/concepts/security/pod-security-standards/ */
const ofRestricted =
  /^(?:allowPrivilegeEscalation != false|unrestricted capabilities|runAsNonRoot != true|runAsUser=0|seccompProfile)$/;

/** The message names only the stricter rule if a Pod breaks a rule of both levels. */
function meetsBaseline({ message }: Refused): boolean {
  const [, reasons = ''] = /violates PodSecurity "restricted:[^"]*": (.*)/s.exec(message) ?? [];
  const names = reasons.replace(/ \([^()]*\)/g, '').split(', ');
  return (
    names.every(name => ofRestricted.test(name)) &&
    !/must not include|must not set securityContext\.seccomp/.test(reasons)
  );
}

/**
 * If a namespace became restricted after its workloads were created, goes back to the level baseline. Nobody knows
 * whether their images run without root, so the Pod templates get no command.
 */
export function repairOf(namespace: Namespace, refused: readonly Refused[]): Repair | undefined {
  const labelled = Date.parse(lastManaged(namespace.metadata, 'metadata') ?? '');
  const isOlder = ({ workload }: Refused): boolean => Date.parse(workload.metadata.creationTimestamp ?? '') <= labelled;
  if (!refused.every(one => meetsBaseline(one) && isOlder(one))) return undefined;
  const prefix = 'pod-security.kubernetes.io';
  const relax = command`kubectl label ${namespace} --overwrite ${prefix}/enforce=baseline ${prefix}/warn=restricted`;
  return {
    fix: relax,
    warning: 'Lowers Pod security from restricted to baseline: Pods of the namespace may run as root again.',
    advice:
      'The controllers try again within 17 minutes. Before you enforce restricted, correct the securityContext of the Pods.',
  };
}
