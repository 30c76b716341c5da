import { DaemonSet, type Ref } from '../resources/index.ts';
import { toRef } from '../resources/to-ref.ts';
import { isExtendedResource, type Shortage } from './capacity.ts';
import { podsNotRunning } from './define-check.ts';
import type { Reader } from './reader.ts';

/**
 * The DaemonSets that may offer the lacking devices, such as `nvidia.com/gpu`. A device plugin registers through a folder
 * of the kubelet, and has the vendor or the device in its name or image. Drivers of the vendor are included.
 * https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/device-plugins/
 */
export function devicePluginsFor(
  lacking: readonly Shortage[],
  { list }: Pick<Reader<typeof DaemonSet>, 'list'>,
): readonly Ref[] {
  const devices = lacking.map(({ resource }) => resource).filter(isExtendedResource);
  if (devices.length === 0) return [];
  const vendors = devices.flatMap(name => /([\w-]+)\.\w+\//.exec(name)?.[1] ?? []);
  const types = devices.map(name => name.replace(/.*\//, ''));
  const names = ({ metadata, spec }: DaemonSet, words: readonly string[]): boolean =>
    [metadata.name, ...(spec?.template?.spec?.containers ?? []).map(({ image = '' }) => image)].some(text =>
      words.some(word => text.includes(word)),
    );
  const plugins = list(DaemonSet).filter(
    ({ metadata, spec }) =>
      metadata.name.includes('device-plugin') ||
      spec?.template?.spec?.volumes?.some(({ hostPath }) => hostPath?.path?.includes('/device-plugins')),
  );
  const ofVendor = plugins.filter(plugin => names(plugin, vendors));
  const drivers = list(DaemonSet).filter(
    set => /driver|toolkit/.test(set.metadata.name) && vendors.some(vendor => set.metadata.name.startsWith(vendor)),
  );
  return [...(ofVendor.length > 0 ? ofVendor : plugins.filter(plugin => names(plugin, types))), ...drivers].map(toRef);
}

/** The checks that say why a device plugin does not run. For use in `causedBy`, with `devicePluginsFor`. */
export const devicePluginFails = { ...podsNotRunning('related'), 'workload/daemonset-unavailable': 'related' } as const;
