import type { Capability } from '../resources/capability.ts';
import type { Profile } from '../results/event.ts';
import type { Threshold } from '../results/severity.ts';
import type { WaiverEntry } from '../results/waiver.ts';
import type { Expectations } from '../runner/expectations.ts';
import type { Sheet } from '../sdk/custom-resources/sheet.ts';
import type { Settings } from '../sdk/settings.ts';
import type { Duration } from '../text/duration.ts';

/** The content of a configuration file. Editors use `config.schema.json` for the same content. */
export interface Config {
  readonly plugins?: readonly (string | { readonly path: string; readonly name: string })[];
  readonly profile?: Profile;
  readonly skip?: readonly string[];
  readonly namespaces?: readonly string[];
  readonly failOn?: Threshold;
  /** A version of kubefault. Checks that later versions added report, and do not block. */
  readonly pin?: string;
  /** With a baseline, only new findings block. */
  readonly failOnNew?: boolean;
  /** The path of a report or a baseline, relative to the configuration. */
  readonly baseline?: string;
  readonly waivers?: readonly WaiverEntry[];
  /** A path relative to the configuration. */
  readonly waiversFile?: string;
  readonly expect?: Expectations;
  readonly allow?: readonly Exclude<Capability, 'api'>[];
  readonly deny?: readonly Exclude<Capability, 'api'>[];
  readonly grace?: Duration;
  readonly settle?: Duration;
  readonly timeout?: Duration;
  readonly requestTimeout?: Duration;
  readonly runTimeout?: Duration;
  readonly qps?: number;
  /** The image of the Pods that `probe` in `allow` starts. */
  readonly probeImage?: string;
  /** The imagePullSecret for that image, in the namespace of these Pods. */
  readonly probePullSecret?: string;
  /** From how many Nodes these Pods test the network. */
  readonly probeNodes?: number;
  /** The address of a Prometheus that has the metrics of the API servers. */
  readonly prometheus?: string;
  readonly reporters?: readonly string[];
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly cluster?: Partial<Omit<Settings, 'dns' | 'customResources'>> & { readonly dns?: Partial<Settings['dns']> };
  /** Sheets for custom kinds. A run blocks if it cannot list a kind that has such a sheet. */
  readonly customResources?: readonly Sheet[];
  readonly checks?: Readonly<Record<string, { readonly options?: Readonly<Record<string, unknown>> }>>;
}

/** Gives a TypeScript configuration its type: `export default defineConfig({ profile: 'all' })`. */
export const defineConfig = (config: Config): Config => config;

/** The values that apply if neither a flag nor the configuration sets them. */
export const defaults = {
  profile: 'platform',
  failOn: 'high',
  failOnNew: false,
  settle: '10m',
  timeout: '60s',
  requestTimeout: '60s',
  runTimeout: '15m',
  reporters: ['console'],
} as const satisfies Config;

/**
 * The default profile. Few platform checks examine objects in namespaces, so a run over namespaces takes all checks.
 */
export const defaultProfile = (namespaces: readonly string[] | undefined): Profile =>
  namespaces?.length ? 'all' : defaults.profile;
