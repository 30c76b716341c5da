import type { Pod } from 'kubefault/resources';
import {
  type Container,
  isFalse,
  lockedSince,
  parseFlags,
  removedAdmissionPlugins,
  removedFeatureGates,
  removedFlagsOf,
} from 'kubefault/sdk';

/** A flag, feature gate or admission plugin on the command line of a component. */
export interface Setting {
  readonly kind: 'flag' | 'gate' | 'plugin';
  readonly name: string;
  /** The value of a feature gate. */
  readonly value?: boolean | undefined;
}

/** A setting that a component no longer has. `since`: a minor version that certainly lacks the setting. */
interface RemovedSetting extends Setting {
  readonly component: string;
  readonly since: number;
}

export const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

const removedSettings: readonly RemovedSetting[] = components.flatMap(component => {
  const plugin = component === 'kube-apiserver' ? removedAdmissionPlugins : [];
  const tables = { flag: removedFlagsOf(component), gate: removedFeatureGates, plugin };
  return (['flag', 'gate', 'plugin'] as const).flatMap(kind =>
    [...tables[kind]].map(([name, since]) => ({ component, kind, name, since })),
  );
});

export const pluginFlags = new Set(['enable-admission-plugins', 'disable-admission-plugins', 'admission-control']);

/**
 * Finds the flags on a command line, and the feature gates and admission plugins in their values. Words before the
 * component belong to another program, such as `/go-runner --log-file=x /usr/local/bin/kube-apiserver`.
 */
function settingsOf(component: string, { command = [], args = [] }: Container): readonly Setting[] {
  const line = [...command, ...args].flatMap(text => text.split(/\s+/)).map(word => word.replaceAll(/["']/g, ''));
  const words = line.slice(line.findIndex(word => !word.startsWith('-') && word.split('/').at(-1) === component) + 1);
  return parseFlags(words).flatMap(({ name, value = '' }): readonly Setting[] => {
    const values = value.split(',').filter(Boolean);
    // From v1.31 on, a gate can have the prefix `kube:`.
    const gates = name === 'feature-gates' ? values.map(gate => gate.replace(/^kube:/, '').split('=')) : [];
    return [
      { kind: 'flag', name },
      ...gates.map(([gate = '', state]) => ({ kind: 'gate', name: gate, value: !isFalse(state) }) as const),
      ...(pluginFlags.has(name) ? values : []).map(plugin => ({ kind: 'plugin', name: plugin }) as const),
    ];
  });
}

/** The container of a component, and its settings that some version no longer has. */
interface SettingsOfComponent {
  readonly container: Container;
  readonly removed: readonly RemovedSetting[];
}

/** Undefined if the command line is unknown. `further`: more rows, such as `kube-apiserver flag goaway-chance 40`. */
export function settingsOfComponent(
  component: string,
  { spec }: Pod,
  further: readonly string[] = [],
): SettingsOfComponent | undefined {
  const containers = spec?.containers ?? [];
  const container = containers.find(({ name }) => name === component) ?? containers[0];
  const settings = container ? settingsOf(component, container) : [];
  if (!container || settings.length === 0) return undefined;
  const isSet = (row: RemovedSetting): boolean =>
    row.component === component && settings.some(({ kind, name }) => kind === row.kind && name === row.name);
  const locked = settings.flatMap(({ kind, name, value }) => {
    const since = value === undefined ? undefined : lockedSince(name, value);
    return since === undefined ? [] : { component, kind, name, value, since };
  });
  // A gate is locked before it is removed.
  const others = [...removedSettings, ...further.map(rowOf)].filter(
    row => isSet(row) && !locked.some(({ kind, name }) => kind === row.kind && name === row.name),
  );
  return { container, removed: [...locked, ...others] };
}

function rowOf(row: string): RemovedSetting {
  const [component = '', kind, name = '', since] = row.split(' ');
  return { component, kind: kind as RemovedSetting['kind'], name, since: Number(since) };
}
