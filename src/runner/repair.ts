import type { Ref } from '../resources/resource.ts';
import type { ObjectFinding } from './examination.ts';
import { topControllerOf } from './finding-id.ts';

/** Controllers that a person changes with kubectl. Other owners, such as the resource of an operator, need other tools. */
const controllers = new Set([
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
]);

/** The object that a repair names: the controller of the object with the problem, or this object itself. */
export function repairedObject({ on, object }: Pick<ObjectFinding, 'on' | 'object'>): Ref {
  const controller = object ? topControllerOf(object).on : on;
  return controllers.has(controller.kind) ? controller : on;
}

/** Replaces `{object}`, `{object.name}` and `{object.namespace}` in a repair by the name of an object. */
export function nameInRepair(repair: string, { kind, namespace, name }: Ref): string {
  const namespaceFlag = namespace === undefined ? '' : ` -n ${shellWord(namespace)}`;
  return repair
    .replaceAll('{object}', () => `${kind.toLowerCase()}/${shellWord(name)}${namespaceFlag}`)
    .replaceAll('{object.name}', () => shellWord(name))
    .replaceAll('{object.namespace}', () => shellWord(namespace ?? ''));
}

/**
 * Makes the values of a report safe for a command, because people copy the repair into a shell. Values behind `#` are
 * quoted too, because zsh has no comments on its command line.
 */
export const inShell = (data: Readonly<Record<string, string | number>>): Readonly<Record<string, string>> =>
  // A line break would end a comment and begin another command.
  Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, shellWord(String(value).replace(/\s+/g, ' '))]),
  );

/** Quotes a text for a shell, unless the text has only harmless characters: `a b` becomes `'a b'`. */
const shellWord = (text: string): string =>
  /^[\w./:@=,+-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
