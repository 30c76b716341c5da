import type { Earlier } from 'kubefault/documents';
import type { Lease } from 'kubefault/resources';
import { excerpt } from 'kubefault/sdk';

/** Describes the holder of a Lease: `held by cp-1_6f1c since 2026-01-01T11:50:00Z, transitions 57`. */
export function describeLead({ spec }: Lease): string {
  const { holderIdentity, acquireTime = 'an unknown time', leaseTransitions = 0 } = spec ?? {};
  return `held by ${excerpt(holderIdentity || '(nobody)', 100)} since ${acquireTime}, transitions ${leaseTransitions}`;
}

/** How often the holder of a Lease changed, and since when the changes were counted. */
interface Growth {
  readonly count: number;
  readonly from: string;
  /** The count includes every change since each of these times. Empty if the Lease is newer than the recording. */
  readonly unbroken: readonly string[];
}

/**
 * Counts how often the holder of a Lease has changed since an earlier recording. The Lease has a counter that starts
 * when the Lease is created. If the Lease was created again since the recording (another uid or a smaller counter), the
 * whole counter is returned. A missing counter means 0.
 */
export function growthOf({ metadata, spec }: Lease, { object, from, to }: Earlier<Lease>): Growth {
  const now = spec?.leaseTransitions ?? 0;
  const then = object?.spec?.leaseTransitions ?? 0;
  const isSame = object !== undefined && object.metadata.uid === metadata.uid && then <= now;
  if (!isSame) return { count: now, from: metadata.creationTimestamp ?? from, unbroken: [] };
  // The holder at the time of the recording had held the Lease since this acquireTime.
  return { count: now - then, from, unbroken: [object.spec?.acquireTime ?? to, to] };
}
