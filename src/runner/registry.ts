import { failure } from '../errors.ts';
import type { AnyCheck } from '../sdk/check.ts';
import type { Pending, Plugin } from '../sdk/define-plugin.ts';

/** A check with its full id and its plugin. */
export interface Registered {
  readonly id: string;
  /** The id up to the slash, without the plugin: `service`. */
  readonly layer: string;
  readonly check: AnyCheck;
  readonly plugin: string;
}

/** The plugin whose check ids have no prefix. */
export const builtin = 'kubefault';

/**
 * All checks of all plugins, sorted by id.
 *
 * @throws KubefaultError for a plugin of another SDK version, and for two checks with one id.
 */
export function register(plugins: readonly Plugin[]): readonly Registered[] {
  const byId = new Map<string, Registered>();
  for (const plugin of plugins) {
    if (plugin.sdk !== 1)
      throw failure('ERR_PLUGIN_GENERATION', { plugin: plugin.name, found: String(plugin.sdk ?? 'none') });
    for (const [name, check] of Object.entries(plugin.checks)) {
      const id = idOf(plugin, name);
      const other = byId.get(id);
      if (other) throw failure('ERR_PLUGIN_DUPLICATE', { id, first: other.plugin, second: plugin.name });
      byId.set(id, { id, layer: name.split('/')[0] ?? '', check, plugin: plugin.name });
    }
  }
  return [...byId.values()].toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

/** Failure modes without a check, by full id. */
export const pendingOf = (plugins: readonly Plugin[]): Readonly<Record<string, Pending>> =>
  Object.fromEntries(
    plugins.flatMap(plugin =>
      Object.entries(plugin.pending ?? {}).map(([name, pending]) => [idOf(plugin, name), pending]),
    ),
  );

/** For each check, the checks that can explain its findings: its own `causedBy`, and `explains` of the others. */
export function causedByOf(registered: readonly Registered[]): ReadonlyMap<string, AnyCheck['causedBy']> {
  const all = new Map(registered.map(({ id, check }) => [id, check.causedBy]));
  for (const { id, check } of registered)
    for (const [effect, relations] of Object.entries(check.explains ?? {})) {
      const declared = all.get(effect);
      if (all.has(effect)) all.set(effect, { ...declared, [id]: [declared?.[id] ?? [], relations].flat() });
    }
  return all;
}

/** The full id of a check: `service/x` for a built-in check, `acme:service/x` for a check of plugin `acme`. */
const idOf = (plugin: Plugin, name: string): string => (plugin.name === builtin ? name : `${plugin.name}:${name}`);
