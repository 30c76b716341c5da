import type { Pod } from 'kubefault/resources';
import { type Container, parseFlags, removedFeatureGates } from 'kubefault/sdk';

/** A flag, feature gate or admission plugin on the command line of a component. */
export interface Setting {
  readonly kind: 'flag' | 'gate' | 'plugin';
  readonly name: string;
}

/** A setting that a component no longer has. `since`: a minor version that certainly lacks the setting. */
interface RemovedSetting extends Setting {
  readonly component: string;
  readonly since: number;
}

type Rows = Readonly<Record<number, string>>;

/** Removed flags by minor version, from CHANGELOG-1.N.md of kubernetes/kubernetes. */
const flags: Readonly<Record<string, Rows>> = {
  'kube-apiserver': {
    24: 'address insecure-bind-address insecure-port port',
    25: 'service-account-api-audiences',
    27: 'master-service-namespace',
    33: 'cloud-provider cloud-config',
  },
  'kube-controller-manager': {
    24: 'address port',
    25: 'deleting-pods-burst deleting-pods-qps deployment-controller-sync-period experimental-cluster-signing-duration register-retry-count',
    27: 'enable-taint-manager pod-eviction-timeout',
    31: 'horizontal-pod-autoscaler-downscale-delay horizontal-pod-autoscaler-upscale-delay volume-host-allow-local-loopback volume-host-cidr-denylist',
  },
  'kube-scheduler': {
    23: 'policy-config-file policy-configmap policy-configmap-namespace use-legacy-policy-config',
    24: 'address port',
  },
};

/** https://kubernetes.io/docs/concepts/cluster-administration/system-logs/#klog */
const logFlags: Rows = {
  26: 'add-dir-header alsologtostderr log-backtrace-at log-dir log-file log-file-max-size logtostderr one-output skip-headers skip-log-headers stderrthreshold',
};

/** https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/ */
const plugins: Rows = { 25: 'PodSecurityPolicy', 30: 'SecurityContextDeny', 31: 'PersistentVolumeLabel' };

const components = Object.keys(flags);

const rowsOf = (component: string, kind: Setting['kind'], rows: Rows): readonly RemovedSetting[] =>
  Object.entries(rows).flatMap(([since, names]) =>
    names.split(' ').map(name => ({ component, kind, name, since: Number(since) })),
  );

/** Removed settings of the control plane. The list is not complete. A setting may have been removed before `since`. */
const removedSettings: readonly RemovedSetting[] = components.flatMap(component => [
  ...rowsOf(component, 'flag', flags[component] ?? {}),
  ...rowsOf(component, 'flag', logFlags),
  ...[...removedFeatureGates].map(([name, since]) => ({ component, kind: 'gate', name, since }) as const),
  ...(component === 'kube-apiserver' ? rowsOf(component, 'plugin', plugins) : []),
]);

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
    const gates = name === 'feature-gates' ? values.map(gate => gate.split('=')[0] ?? '') : [];
    return [
      { kind: 'flag', name },
      ...gates.map(gate => ({ kind: 'gate', name: gate }) as const),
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
  return { container, removed: [...removedSettings, ...further.map(rowOf)].filter(isSet) };
}

function rowOf(row: string): RemovedSetting {
  const [component = '', kind, name = '', since] = row.split(' ');
  return { component, kind: kind as RemovedSetting['kind'], name, since: Number(since) };
}
