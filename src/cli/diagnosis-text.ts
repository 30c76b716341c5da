import picocolors from 'picocolors';
import type { Access } from '../access/permissions.ts';
import type { AnsweredAccess } from '../access/preflight.ts';
import { printManifests } from '../access/roles.ts';
import { groupBy } from '../group-by.ts';
import { clean, oneLine } from '../reporters/untrusted.ts';
import type { Diagnosis } from './diagnosis.ts';

type Colors = ReturnType<typeof picocolors.createColors>;

/** Prints a diagnosis for people: the exit code of a run, missing permissions, and roles that grant them. */
export function diagnosisText(diagnosis: Diagnosis, { color }: { readonly color: boolean }): string {
  const colors = picocolors.createColors(color);
  const { notes, grant } = diagnosis;
  const sections = [
    summary(diagnosis, colors),
    linesOfPermissions(diagnosis, colors),
    linesOfNotSelected(diagnosis),
    notes,
  ];
  const texts = sections.filter(lines => lines.length > 0).map(lines => lines.join('\n'));
  const missingRoles = grant.length > 0 ? `\n${colors.bold(howToGrant)}\n\n${clean(printManifests(grant))}` : '';
  return `${texts.join('\n\n')}\n${missingRoles}`;
}

/** `kubectl apply` replaces the rules of an existing role. `reconcile` adds rules to the role. */
const howToGrant =
  'Missing roles. An administrator applies them with kubectl auth reconcile -f - (-o yaml prints only the roles):';

/** The first lines: whether a run would block, the cluster, the user, the number of uncertain checks, and warnings. */
function summary(
  { exit, target, identity, checks, failOn, warnings, inconclusive, rules }: Diagnosis,
  colors: Colors,
): string[] {
  const isAllAllowed = rules.every(({ outcome }) => outcome === 'allowed');
  const headline =
    exit === 3
      ? colors.red(colors.bold('COULD NOT TELL'))
      : colors.green(colors.bold(isAllAllowed ? 'OK: everything is allowed' : 'OK: nothing that is missing blocks'));
  const who =
    'user' in identity
      ? `as ${identity.user}${identity.groups.length > 0 ? `, in groups ${identity.groups.join(', ')}` : ''}`
      : `the API server did not identify the user: ${identity.unknown}`;
  const blocking = inconclusive.filter(({ blocks }) => blocks).length;
  return [
    `${headline}  ${oneLine(`context ${target.context} (${target.server}, ${target.version})`)}`,
    `  ${oneLine(who)}`,
    `  ${inconclusive.length} of ${checks} checks can turn inconclusive; ${blocking} of these would block, with --fail-on ${failOn}`,
    ...warnings.map(warning => colors.yellow(`  warning: ${warning}`)),
  ];
}

/** The permissions that a run needs: first the allowed ones, then the missing ones with their consequences. */
function linesOfPermissions({ rules }: Diagnosis, colors: Colors): string[] {
  const allowed = rules.filter(({ outcome }) => outcome === 'allowed').map(({ access }) => access);
  const missing = rules.filter(({ outcome }) => outcome !== 'allowed');
  return [
    ...describeAccesses(allowed).map(text => `  ${colors.green('✓')} ${text}`),
    ...missing.flatMap(access => linesOfMissing(access, colors)),
  ];
}

/** The lines about a permission that was denied or is uncertain: the permission, then the checks that need it. */
function linesOfMissing({ access, outcome, reason, checks, decorates }: AnsweredAccess, colors: Colors): string[] {
  const mark = outcome === 'denied' ? colors.red('✗') : colors.yellow('?');
  const blocking = checks.filter(({ blocks }) => blocks).map(({ check }) => check);
  const others = checks.filter(({ blocks }) => !blocks).map(({ check }) => check);
  const line = (label: string, ids: readonly string[]): string[] =>
    ids.length > 0 ? [colors.dim(`      ${label}: ${ids.join(', ')}`)] : [];
  return [
    `  ${mark} ${describeAccesses([access]).join(', ')}: ${outcome}${reason ? ` (${oneLine(reason)})` : ''}`,
    ...line('can turn inconclusive, and block', blocking),
    ...line('can turn inconclusive', others),
    ...line('findings without these lines of evidence', decorates),
  ];
}

/**
 * Describes accesses in as few texts as possible: `list daemonsets, deployments (apps) in shop, other`. First joins the
 * resources of one namespace. Then joins the namespaces with the same resources.
 */
function describeAccesses(accesses: readonly Access[]): readonly string[] {
  const byNamespace = groupBy(accesses, ({ verb, group, namespace = '' }) => `${verb} ${group} ${namespace}`);
  const joined = [...byNamespace.values()].flatMap(alike => {
    const [first] = alike;
    if (!first) return [];
    const resources = alike.map(({ resource }) => resource).join(', ');
    return { text: `${first.verb} ${resources}${first.group && ` (${first.group})`}`, namespace: first.namespace };
  });
  return [...groupBy(joined, ({ text }) => text)].map(([text, alike]) => {
    const namespaces = alike.flatMap(({ namespace }) => namespace ?? []);
    return namespaces.length > 0 ? `${text} in ${namespaces.join(', ')}` : text;
  });
}

/** One line for each reason why checks are not selected. */
const linesOfNotSelected = ({ notSelected }: Diagnosis): string[] =>
  [...groupBy(notSelected, ({ reason }) => reason)].map(
    ([reason, checks]) => `Not selected: ${checks.length} ${checks.length === 1 ? 'check' : 'checks'}: ${reason}`,
  );
