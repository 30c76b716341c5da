import { failure } from '../errors.ts';
import type { PlannedChange } from '../sdk/settings.ts';
import { nearestHint } from '../text/nearest.ts';

/** The checks of each rehearsal. An upgrade also has the checks that read `targetVersion`. */
export const checksOfRehearsal: Readonly<Record<PlannedChange['action'], readonly string[]>> = {
  drain: ['rehearsal/drain-harmful', 'rehearsal/secret-missing'],
  loss: ['rehearsal/loss-harmful', 'rehearsal/secret-missing'],
  upgrade: [
    'rehearsal/drain-harmful',
    'rehearsal/secret-missing',
    'rehearsal/upgrade-unsupported',
    'control-plane/removed-flag-in-manifest',
    'maintenance/legacy-package-repository',
    'maintenance/minor-version-skipped',
    'maintenance/node-runtime-unsupported',
    'maintenance/removed-api-in-use',
    'node/kubelet-config-invalid',
  ],
};

/**
 * The rehearsals that arguments such as `rehearse drain` name. `rehearse` alone names all. Undefined: the arguments
 * name checks.
 *
 * @throws KubefaultError if a rehearsal is unknown.
 */
export function rehearsalsIn([first, ...named]: readonly string[]): readonly PlannedChange['action'][] | undefined {
  if (first !== 'rehearse') return undefined;
  const all = Object.keys(checksOfRehearsal) as PlannedChange['action'][];
  const unknown = named.find(name => !Object.hasOwn(checksOfRehearsal, name));
  if (unknown === undefined) return all.filter(action => named.length === 0 || named.includes(action));
  const detail = `expected ${all.join(', ')} after rehearse, found "${unknown}"${nearestHint(unknown, all)}`;
  throw failure('ERR_USAGE', { detail, command: 'rehearse' });
}
