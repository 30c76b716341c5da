import type { AnyCheck, Check } from '../sdk/check.ts';
import type { Settings } from '../sdk/settings.ts';

/**
 * A finding that a fixture must give. `on` is the object with the problem: `Service shop/cart`. If `text` is undefined,
 * any text is accepted.
 */
export interface Expected<Id extends string> {
  readonly on: string;
  readonly message: Id;
  readonly text?: string;
  /** All lines of evidence below the finding. Undefined: any lines. */
  readonly evidence?: readonly string[];
  /** The command that repairs, as reports print it. `null`: the finding has none. Undefined: any command. */
  readonly fix?: string | null;
  /** The command that only reads, like `fix`. */
  readonly look?: string | null;
  readonly advice?: string;
}

/**
 * The verdicts that a check must give to its fixtures. Fixtures have the names of files in `fixtures/`, without
 * `.yaml`.
 */
export interface Contract<Id extends string = string> {
  readonly pass: readonly `pass-${string}`[];
  /** All findings of each fixture that fails, in any order. Any other finding breaks the contract. */
  readonly fail: { readonly [fixture: `fail-${string}`]: readonly Expected<Id>[] };
  readonly notApplicable?: readonly `na-${string}`[];
  readonly inconclusive?: readonly `inconclusive-${string}`[];
  /** Options by name of the fixture, written as in the configuration. All other options have their defaults. */
  readonly options?: { readonly [fixture: string]: Readonly<Record<string, unknown>> };
  /** Settings of the cluster by name of the fixture. All other settings have their defaults. */
  readonly settings?: { readonly [fixture: string]: Partial<Settings> };
  /**
   * Paths of values, such as `Node spec.taints`, each with the reason why a cluster without this value is healthy. If
   * any other value is missing, a failing fixture must not become pass or not-applicable. `place-pattern.ts` explains
   * how a row can name several paths.
   */
  readonly healthyWithout?: Readonly<Record<string, string>>;
  /** The reason why no scenario in clusters/scenarios/ causes this failure on a real cluster. */
  readonly noScenario?: string;
}

type MessageId<C> = C extends Check<any, any, any, any, infer M, any, any> ? keyof M & string : never;

/** A check with its contract. `defineContract` returns this value. */
export interface Proven {
  readonly check: AnyCheck;
  readonly contract: Contract;
}

/** Declares the contract of a check. The laws test the check with this contract. */
export const defineContract = <C extends AnyCheck>(check: C, contract: Contract<MessageId<C>>): Proven => ({
  check,
  contract,
});
