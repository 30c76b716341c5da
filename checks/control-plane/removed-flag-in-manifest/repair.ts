import type { Pod } from 'kubefault/resources';
import { changeFlags, flagsOf, manifestOf, type Repair } from 'kubefault/sdk';
import { pluginFlags, type Setting } from './facts.ts';

/** Flags that live on under another name. */
const renamed = [
  ['experimental-cluster-signing-duration', 'cluster-signing-duration'],
  ['service-account-api-audiences', 'api-audiences'],
] as const;

/** Removes all settings at once, because the component starts only without all of them. */
export function removeSettings(pod: Pod, settings: readonly Setting[]): Repair {
  const namesOf = (wanted: Setting['kind']) => settings.flatMap(({ kind, name }) => (kind === wanted ? name : []));
  const changes: Record<string, string | null> = Object.fromEntries(namesOf('flag').map(name => [name, null]));
  const flags = flagsOf(pod) ?? new Map<string, string>();
  for (const [old, name] of renamed) if (old in changes && !flags.has(name)) changes[name] = flags.get(old) ?? null;
  const left = new Set([...namesOf('gate'), ...namesOf('plugin')]);
  const words = (pod.spec?.containers ?? []).flatMap(({ command = [], args = [] }) => [...command, ...args]);
  for (const [flag, value] of flags) {
    if (flag !== 'feature-gates' && !pluginFlags.has(flag)) continue;
    const items = value.split(',');
    const kept = items.filter(item => !left.delete(item.replace(/=.*/, '')));
    if (kept.length === items.length) continue;
    if (words.filter(word => word.startsWith(`--${flag}=`)).length > 1) return {};
    changes[flag] = kept.join(',') || null;
  }
  if (left.size > 0) return {};
  const ofPlugins = namesOf('plugin').length > 0 ? 'Nothing replaces the policy of the admission plugin. ' : '';
  return changeFlags(
    manifestOf(pod),
    changes,
    `${ofPlugins}If ConfigMap kubeadm-config has the setting, the next upgrade brings the setting back.`,
  );
}
