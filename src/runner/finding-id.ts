import type { AnyObject } from '../evidence/table.ts';
import { withGroup } from '../resources/api-groups.ts';
import { controllerOf } from '../resources/controller-of.ts';
import type { Pod } from '../resources/pod.ts';
import type { Ref } from '../resources/resource.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import { ifSeen } from '../sdk/define-check.ts';
import type { ObjectFinding } from './examination.ts';

/**
 * Returns the id of a finding, and the object that the id names. The next run gives the same problem the same id. All
 * findings with one id are shown as one finding.
 *
 * The id consists of the check, the top controller, the message and the key. For a Pod of a DaemonSet, the id also has
 * the Node.
 */
export function findingId(check: string, found: ObjectFinding): { readonly id: string; readonly on: Ref } {
  const { on, node } = found.object ? topControllerOf(found.object, found.standsAlone) : { on: found.on };
  const parts = [check, formatRef(on), node, found.message, found.key];
  return { id: parts.filter(part => part !== undefined).join(' | '), on };
}

/** The findings of one id, and the object that the id names. */
interface FindingGroup {
  readonly on: Ref;
  readonly members: ObjectFinding[];
}

export function groupedById(check: string, reported: readonly ObjectFinding[]): ReadonlyMap<string, FindingGroup> {
  const groups = new Map<string, FindingGroup>();
  for (const found of reported) {
    const { id, on } = findingId(check, found);
    const group = groups.get(id);
    if (group) group.members.push(found);
    else groups.set(id, { on, members: [found] });
  }
  return groups;
}

/** The object that reports name for a finding, instead of a single Pod. */
export interface TopController {
  readonly on: Ref;
  /** The Node of a DaemonSet's Pod, because each Node has a finding of its own. Undefined for all other objects. */
  readonly node?: string;
}

/** The controller of an object, for the id of a finding. A rollout does not change this controller. */
export function topControllerOf(object: AnyObject, standsAlone = false): TopController {
  // If the recording hides the owner, the finding is about the object itself.
  return ifSeen(
    () => {
      const on = withGroup(standsAlone ? toRef(object) : controllerOf(object), object);
      const node = on.kind === 'DaemonSet' && object.kind === 'Pod' ? (object as Pod).spec?.nodeName : undefined;
      return node ? { on, node } : { on };
    },
    { on: toRef(object) },
  );
}
