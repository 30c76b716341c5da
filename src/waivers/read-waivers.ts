import picomatch from 'picomatch';
import { failure } from '../errors.ts';
import { isData, type PlacedFile, readPlacedFile } from '../files/placed-file.ts';
import { validateFile } from '../files/validate-file.ts';
import { isCustomId } from '../resources/api-groups.ts';
import { type AnyResource, CustomResourceDefinition } from '../resources/index.ts';
import type { Waiver, WaiverEntry } from '../results/waiver.ts';
import type { AnyCheck } from '../sdk/check.ts';
import { nearest } from '../text/nearest.ts';
import { objectPattern } from './object-pattern.ts';
import { waiverEnd } from './waiver-end.ts';
import { waiversSchema } from './waivers-schema.ts';

type Checks = Readonly<Record<string, AnyCheck>>;

/**
 * Reads a file of waivers.
 *
 * @throws KubefaultError with file, line and column of the first mistake.
 */
export async function readWaivers(path: string, checks: Checks): Promise<readonly Waiver[]> {
  if (!isData(path))
    throw failure('ERR_WAIVERS_UNREADABLE', { file: path, reason: 'the file name must end in .yaml, .yml or .json' });
  const file = readPlacedFile(path, 'ERR_WAIVERS_UNREADABLE');
  validateFile(file, waiversSchema, 'the waivers file');
  return resolveWaivers(file, (file.content as { readonly waivers: readonly WaiverEntry[] }).waivers, checks);
}

/**
 * Finds the checks that each waiver covers. A waiver that can never cover anything is a mistake.
 *
 * @throws KubefaultError with file, line and column, and with the most similar known name.
 */
export const resolveWaivers = (file: PlacedFile, entries: readonly WaiverEntry[], checks: Checks): readonly Waiver[] =>
  entries.map((entry, i) => resolve(file, entry, i, checks));

/** Validates one waiver, and adds its position in the file and the ids of its checks. */
function resolve(file: PlacedFile, entry: WaiverEntry, index: number, checks: Checks): Waiver {
  const { check, on, message, verdict, of, until } = entry;
  /** The error for a wrong field: `waivers.0.check matches none of the 90 known checks, found "node/redy"`. */
  const refused = (field: keyof WaiverEntry, expected: string, known: readonly string[] = []): Error => {
    const found = String(entry[field]);
    const best = nearest(found, known);
    return failure('ERR_WAIVER_INVALID', {
      place: file.place(['waivers', index, field], 'value'),
      reason: `waivers.${index}.${field} ${expected}, found ${JSON.stringify(found)}${best ? `; did you mean "${best}"?` : ''}`,
    });
  };
  const knownIds = Object.keys(checks);
  const isMatch = picomatch(check);
  const ids = knownIds.filter(id => isMatch(id));
  if (ids.length === 0) throw refused('check', `matches none of the ${knownIds.length} known checks`, knownIds);
  if (on !== undefined && !objectPattern(on))
    throw refused(
      'on',
      'must be "Kind namespace/name", or "Kind name" for cluster-scoped objects; * matches any characters',
    );
  if (waiverEnd(until) === undefined)
    throw refused(
      'until',
      'must be a date such as 2027-01-31, or a time with a time zone such as 2027-01-31T18:00:00Z',
    );
  const matchingChecks = ids.flatMap(id => checks[id] ?? []);
  const messages = [...new Set(matchingChecks.flatMap(each => Object.keys(each.messages as object)))];
  if (message !== undefined && !messages.includes(message))
    throw refused('message', `must be one of ${messages.join(', ')}`, messages);
  // `message` and `key` select findings. With `verdict`, a waiver covers gaps instead.
  for (const field of ['message', 'key'] as const)
    if (verdict !== undefined && entry[field] !== undefined)
      throw refused(field, 'selects a finding, and cannot be combined with verdict: inconclusive');
  // `of` selects gaps by their resource. `on` selects undecided objects.
  if (of !== undefined && on !== undefined)
    throw refused('of', 'selects a gap, and "on" selects an undecided object: write two waivers');
  const reads = [...new Set(matchingChecks.flatMap(evidenceOf))].toSorted();
  const waiver = { ...entry, checks: ids, place: file.place(['waivers', index], 'value') };
  const isOfFamily = of !== undefined && isCustomId(of) && reads.some(id => id.startsWith('*/'));
  if (of === undefined || reads.includes(of) || isOfFamily) return waiver;
  if (!ids.some(id => formerReads[id]?.includes(of))) throw refused('of', `must be one of ${reads.join(', ')}`, reads);
  return { ...waiver, note: `${check} no longer needs ${of}, so this waiver covers nothing and can be removed` };
}

/** The resources and documents that can have gaps for this check. */
const evidenceOf = ({ subject, reads, documents }: AnyCheck): readonly string[] =>
  [subject, reads ?? [], documents ?? []]
    .flat()
    .flatMap(({ id, family }: AnyResource) => (family ? [id, CustomResourceDefinition.id] : id));

/** Evidence that a released version of a check needed. Waivers that name this evidence under `of` must still load. */
const formerReads: Readonly<Record<string, readonly string[]>> = {
  'access/service-account-missing': ['v1/Pod'],
  'capacity/metrics-api-unavailable': [
    'v1/Service',
    'v1/Pod',
    'apps/v1/Deployment',
    'certificates.k8s.io/v1/CertificateSigningRequest',
  ],
  'control-plane/aggregated-api-unavailable': ['v1/Service', 'v1/Pod', 'v1/Node'],
  'control-plane/controller-manager-inactive': ['v1/Pod', 'v1/Node'],
  'control-plane/leader-flapping': ['v1/Pod'],
  'rollout/hpa-inactive': ['apps/v1/Deployment', 'apps/v1/StatefulSet', 'apps/v1/ReplicaSet', 'v1/Pod'],
  'storage/csi-driver-not-registered': ['apps/v1/DaemonSet'],
  'storage/mount-failed': ['v1/PersistentVolumeClaim', 'storage.k8s.io/v1/VolumeAttachment'],
  'workload/container-creating-stuck': ['v1/PersistentVolumeClaim', 'storage.k8s.io/v1/VolumeAttachment'],
  'workload/custom-resource-not-ready': [
    'argoproj.io/v1alpha1/Application',
    'cert-manager.io/v1/Certificate',
    'gateway.networking.k8s.io/v1/Gateway',
    'helm.toolkit.fluxcd.io/v2/HelmRelease',
    'kustomize.toolkit.fluxcd.io/v1/Kustomization',
  ],
  'workload/init-container-blocking': ['v1/Service'],
  'workload/readiness-failing': ['v1/Service'],
  'workload/replica-creation-blocked': [
    'admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration',
    'admissionregistration.k8s.io/v1/MutatingWebhookConfiguration',
  ],
};

/** The values of `of` that a waiver for this check can have. */
export const waivableEvidence = (id: string, check: AnyCheck): readonly string[] => [
  ...evidenceOf(check),
  ...(formerReads[id] ?? []),
];
