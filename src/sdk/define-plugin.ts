import type { Capability } from '../resources/capability.ts';
import type { AnyCheck } from './check.ts';
import type { Sheet } from './custom-resources/sheet.ts';

/** A known failure mode that has no check of its own. */
export interface Pending {
  /** The healthy state, or the failure, as a sentence. */
  readonly title: string;
  /**
   * Capabilities that kubefault needs before a check can be written. If `needs`, `mergedInto` and `run` are all
   * undefined, the check is not written yet.
   */
  readonly needs?: readonly Capability[];
  /** The id of the check that also detects this failure mode. */
  readonly mergedInto?: string;
  /** The run itself detects this failure mode, and ends as "could not tell". */
  readonly run?: true;
  /**
   * The checks that can explain this failure mode, as in a check. The search for causes continues past this failure
   * mode, and the report marks it as "not examined".
   */
  readonly causedBy?: AnyCheck['causedBy'];
}

/** A bundle of checks: the built-in checks, or the checks of a team. */
export interface Plugin {
  /**
   * The prefix of the ids of its checks: `acme:storage/volume-unbacked`. The built-in plugin is called `kubefault` and
   * has no prefix.
   */
  readonly name: string;
  readonly version: string;
  /**
   * The generation of the plugin interface. A plugin of another generation is refused with an error that names the
   * plugin.
   */
  readonly sdk: 1;
  /** The checks by id: `<layer>/<name>`. */
  readonly checks: Readonly<Record<string, AnyCheck>>;
  readonly pending?: Readonly<Record<string, Pending>>;
  /** Sheets for custom kinds, as in the configuration. */
  readonly customResources?: readonly Sheet[];
}

/** Declares a plugin. A package exports the plugin as default: `export default definePlugin({ name: 'acme', ... })`. */
export const definePlugin = (plugin: Plugin): Plugin => plugin;
