import type { Pod } from 'kubefault/resources';
import { flagsOf, mountedFile } from 'kubefault/sdk';

/**
 * The etcd data directory on the Node. Undefined: etcd has no --data-dir flag, as on RKE2. 'unknown': the flag
 * or its volume is unknown.
 */
export function dataDir(etcd: Pod): string | undefined {
  const { containers = [], volumes = [] } = etcd.spec ?? {};
  const container = containers.find(({ name }) => name === 'etcd') ?? containers[0];
  const flags = flagsOf(etcd);
  if (!container || !flags) return 'unknown';
  const path = flags.get('data-dir');
  if (!path) return undefined;
  const volume = mountedFile({ containers, volumes }, container, path)?.volume;
  return volumes.find(({ name }) => name !== undefined && name === volume)?.hostPath?.path ?? 'unknown';
}

/** When the current container of a component started (RFC 3339). Undefined: unknown, or the container does not run. */
export const startOf = ({ status }: Pod, component: string): string | undefined => {
  const statuses = status?.containerStatuses ?? [];
  const found = statuses.find(({ name }) => name === component) ?? statuses[0];
  return found?.state?.running?.startedAt;
};
