import { type Command, InvalidArgumentError, type Option } from 'commander';
import { type Config, defaultProfile } from '../config/config.ts';
import { type Capability, capabilities } from '../resources/capability.ts';
import { type AnyResource, Namespace } from '../resources/index.ts';
import { severities } from '../results/severity.ts';
import { allowedByDefault, type Selection } from '../runner/plan.ts';
import { parseSelector, type Scope, scopeOf } from '../runner/scope.ts';
import { nearestHint } from '../text/nearest.ts';
import { commaSeparated, envOption } from './options.ts';
import { checksOfRehearsal, rehearsalsIn } from './rehearsals.ts';

/** The flags of every command that selects checks and namespaces. */
export interface SelectionFlags {
  readonly profile?: Selection['profile'];
  readonly skip?: readonly string[];
  readonly namespace?: readonly string[];
  readonly allNamespaces?: boolean;
  readonly excludeNamespace?: readonly string[];
  readonly selector?: string;
  readonly snapshot?: string;
  readonly allow?: readonly Capability[];
  readonly deny?: readonly Capability[];
}

/** Adds the options that select checks and namespaces. */
export const selectionOptions = (command: Command): Command =>
  capabilityOptions(
    command
      .argument('[check...]', 'layers, ids or globs: dns, service/no-ready-endpoints, "node/*-pressure"')
      .addOption(
        envOption('--profile <name>', 'the group of checks (default: platform; with -n, -A or -l: all)').choices([
          'platform',
          'workloads',
          'all',
        ]),
      )
      .addOption(skipOption())
      .addOption(
        envOption('-n, --namespace <name>', 'examine only this namespace (repeatable)').argParser(commaSeparated),
      )
      .addOption(envOption('-A, --all-namespaces', 'all namespaces, also if -n or the configuration names some')),
  );

export const skipOption = (): Option =>
  envOption('--skip <check>', 'checks that do not run (repeatable)').argParser(commaSeparated);

/** Adds the options that limit which objects a run examines. Evidence about these objects is read as always. */
export const scopeOptions = (command: Command): Command =>
  command
    .addOption(
      envOption('--exclude-namespace <name>', 'do not examine this namespace (repeatable)').argParser(commaSeparated),
    )
    .addOption(
      envOption('-l, --selector <labels>', 'examine only objects with these labels: app=cart,tier!=test').argParser(
        validSelector,
      ),
    );

export function validSelector(value: string): string {
  if (parseSelector(value)) return value;
  throw new InvalidArgumentError('Expected a label selector as for kubectl: app=cart,tier!=test or "env in (a,b)".');
}

/** Adds the options that permit reading more than the objects of the API. */
export const capabilityOptions = (command: Command): Command =>
  command
    .addOption(
      envOption(
        '--allow <capability>',
        `what a run may read: ${capabilities.join(', ')} (repeatable; default: ${allowedByDefault.join(', ')})`,
      ).argParser(parseCapabilities),
    )
    .addOption(
      envOption('--deny <capability>', 'forbid what is allowed by default (repeatable)').argParser(parseCapabilities),
    );

/** Adds the capabilities in `value` to the capabilities of earlier flags. */
function parseCapabilities(value: string, before: readonly string[] = []): readonly string[] {
  const all = commaSeparated(value, before);
  const unknown = all.find(name => !(capabilities as readonly string[]).includes(name));
  if (unknown !== undefined)
    throw new InvalidArgumentError(
      `"${unknown}" is not one of ${capabilities.join(', ')}${nearestHint(unknown, capabilities)}.`,
    );
  return all;
}

/**
 * Combines flags and configuration. Flags win. Only the lists of skipped checks are joined. `also` has further allowed
 * capabilities.
 */
export const selectionOf = (
  checks: readonly string[],
  flags: SelectionFlags,
  config: Config,
  also: readonly Capability[] = [],
): Selection & { readonly scope: Scope | undefined } => {
  const skip = [...(flags.skip ?? []), ...(config.skip ?? [])];
  const rehearsals = rehearsalsIn(checks);
  // A rehearsal needs the Pods of all namespaces. An upgrade needs the metrics, which tell the calls of removed APIs.
  if (rehearsals) {
    const needsMetrics = rehearsals.includes('upgrade') && flags.snapshot === undefined;
    const allowed = allowedOf(flags, config, needsMetrics ? [...also, 'metrics'] : also);
    const named = rehearsals.flatMap(action => checksOfRehearsal[action]);
    return { checks: named, skip, profile: 'all', scope: undefined, allowed, isRehearsal: true };
  }
  const wanted = flags.allNamespaces ? undefined : (flags.namespace ?? config.namespaces);
  // An empty list selects all namespaces. A run over no namespace would pass without examining anything.
  const namespaces = wanted?.length ? wanted : undefined;
  const scope = scopeOf(flags.selector, flags.excludeNamespace);
  return {
    checks,
    skip,
    profile: flags.profile ?? config.profile ?? (flags.allNamespaces || scope ? 'all' : defaultProfile(namespaces)),
    namespaces,
    scope,
    sheets: config.customResources,
    allowed: allowedOf(flags, config, also),
  };
};

/** All capabilities that are allowed and not denied. */
export function allowedOf(
  flags: Pick<SelectionFlags, 'allow' | 'deny'>,
  config: Config,
  also: readonly Capability[] = [],
): ReadonlySet<Capability> {
  const allowed = new Set([...allowedByDefault, ...also, ...(config.allow ?? []), ...(flags.allow ?? [])]);
  for (const denied of [...(config.deny ?? []), ...(flags.deny ?? [])]) allowed.delete(denied);
  return allowed;
}

/** The resources that the runner itself needs, to compare the cluster with `expect` of the configuration. */
export const readForRun = ({ expect }: Config): readonly AnyResource[] => (expect ? [Namespace] : []);

/** Adds the options that say which checks can block. */
export const gateOptions = (command: Command): Command =>
  command
    .optionsGroup('What blocks:')
    .addOption(
      envOption('--fail-on <severity>', 'the lowest severity that blocks (default: high)').choices([
        ...severities,
        'never',
      ]),
    )
    .addOption(
      envOption('--pin <version>', 'a version of kubefault. Checks of later versions report, and do not block'),
    );
