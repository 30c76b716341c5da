import { type Candidate, formatShortages, formatTaint, groupBy, plural } from 'kubefault/sdk';

/**
 * Lines of evidence: why each Node refuses a Pod. The message of the scheduler is not enough. Its wording differs
 * between releases, and each Node appears only with its first reason. `candidates` are the Nodes that the node selector
 * and the required affinity of the Pod allow. `nodes` is the number of all Nodes.
 */
export function formatRefusals(candidates: readonly Candidate[], nodes: number): readonly string[] {
  const unsuitable = nodes - candidates.length;
  return [
    ...(unsuitable > 0 ? [`${plural(unsuitable, 'Node')}: nodeSelector or node affinity does not match`] : []),
    ...[...groupBy(candidates, reasonOf)].map(([why, [first, ...more]]) => {
      const example = first && first.lacks.length > 0 ? `: ${formatShortages(first.lacks, 'free')}` : '';
      return `${plural(1 + more.length, 'Node')}: ${why} (${first?.node.metadata.name}${example})`;
    }),
  ];
}

function reasonOf({ taints, lacks }: Candidate): string {
  const reasons = [
    ...(taints.length > 0 ? [`untolerated taint ${taints.map(formatTaint).join(', ')}`] : []),
    ...(lacks.length > 0 ? [`insufficient ${lacks.map(({ resource }) => resource).join(', ')}`] : []),
  ];
  return (
    reasons.join(', and ') || 'selector, taints and resources fit: check volumes, devices, host ports and other Pods'
  );
}

/** The fields that can cause a refusal, by the words of the scheduler. */
const causes: readonly (readonly [refusal: RegExp, fields: readonly string[]])[] = [
  [/Insufficient/, ['resources']],
  [/node affinity|node selector/, ['nodeSelector', 'nodeAffinity', 'runtimeClassName']],
  // Another selector can lead a Pod to tainted Nodes.
  [/taint/, ['tolerations', 'nodeSelector', 'nodeAffinity']],
  [/affinity rules/, ['podAffinity', 'podAntiAffinity']],
  [/topology spread/, ['topologySpreadConstraints']],
  [/free ports/, ['hostPort', 'hostNetwork']],
  [/volume/i, ['persistentVolumeClaim', 'ephemeral']],
  [/resourceclaim|allocate all claims/i, ['resourceClaims']],
];

/** The fields of a Pod template whose change can cause this message of the scheduler. */
export const fieldsOf = (message: string): readonly string[] =>
  causes.flatMap(([refusal, fields]) => (refusal.test(message) ? fields : []));
