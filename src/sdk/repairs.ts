import { withGroup } from '../resources/api-groups.ts';
import { controllerOf } from '../resources/controller-of.ts';
import type { Pod } from '../resources/pod.ts';
import type { Ref } from '../resources/resource.ts';
import { toRef } from '../resources/to-ref.ts';
import { type Command, command, type Input, json, onNode, type Repair } from './commands.ts';
import { isReady, type PodController } from './pods.ts';
import { podSpecOf } from './workloads.ts';

export { misspelt } from '../text/nearest.ts';

type Target = Parameters<typeof toRef>[0] | Ref;

/** Changes fields of a built-in object. Lists such as `containers` are merged by name, and `null` removes a field. */
export const patch = (object: Target, fields: object): Command => command`kubectl patch ${object} -p ${json(fields)}`;

/** Changes fields of any object. Lists are replaced as a whole, and `null` removes a field. */
export const mergePatch = (object: Target, fields: object): Command =>
  command`kubectl patch ${object} --type=merge -p ${json(fields)}`;

/** A change of the value at a path such as `['spec', 'ports', 0, 'targetPort']`. `add` also replaces a field. */
export interface PatchOperation {
  readonly op: 'add' | 'replace' | 'remove';
  readonly path: readonly (string | number)[];
  readonly value?: unknown;
}

/** Changes single values of any object, also in lists. */
export function jsonPatch(object: Target, ...operations: readonly PatchOperation[]): Command {
  const pointer = (path: PatchOperation['path']): string =>
    path.map(step => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
  const written = operations.map(operation => ({ ...operation, path: pointer(operation.path) }));
  return command`kubectl patch ${object} --type=json -p ${json(written)}`;
}

/** Deletes an object, and creates it again with other fields. For fields that are immutable. */
export const recreate = (object: Target, fields: object): Command =>
  command`kubectl get ${object} -o json | kubectl patch --local -f - -p ${json(fields)} -o json | kubectl replace --force -f -`;

const rollingKinds = ['Deployment', 'StatefulSet', 'DaemonSet'];
const templateKinds = [...rollingKinds, 'ReplicaSet', 'ReplicationController', 'Job', 'CronJob'];

/** The object that has the template of a Pod, such as its Deployment. Otherwise the object itself. */
export function workloadOf(object: Parameters<typeof controllerOf>[0]): Ref {
  const controller = controllerOf(object);
  // OpenKruise and Volcano have kinds with these names, too.
  const isBuiltin = templateKinds.includes(controller.kind) && withGroup(controller, object).group === undefined;
  return isBuiltin ? controller : toRef(object);
}

/** The API server sets these labels, and refuses a new Job that has them. */
const labelsOfJob = { 'controller-uid': null, 'batch.kubernetes.io/controller-uid': null };

/**
 * Changes the spec of Pods where the spec comes from: in the template of the workload, or by a new Job or Pod. `spec` is
 * a patch as for `patch`. Static Pods and Pods of an operator get no command.
 *
 * @param shortly returns a more readable command that makes the same change in a template
 */
export function changePods(object: Pod | PodController, spec: object, shortly?: (workload: Ref) => Command): Repair {
  const workload = workloadOf(object);
  if (workload.kind === 'Pod') {
    if (object.metadata.ownerReferences?.some(({ controller }) => controller)) return {};
    const fix = recreate(workload, { spec: { nodeName: null, ephemeralContainers: null, ...spec } });
    return { fix, warning: 'Deletes the Pod, and creates it again.' };
  }
  if (workload.kind === 'Job') {
    const template = { metadata: { labels: labelsOfJob }, spec };
    const fix = recreate(workload, { metadata: { labels: labelsOfJob }, spec: { selector: null, template } });
    return { fix, warning: 'Deletes the Job with its Pods, and runs it again.' };
  }
  const template = { spec: { template: { spec } } };
  const isCronJob = workload.kind === 'CronJob';
  const change = shortly?.(workload) ?? patch(workload, isCronJob ? { spec: { jobTemplate: template } } : template);
  const job = isCronJob ? object.metadata.ownerReferences?.find(({ kind }) => kind === 'Job')?.name : undefined;
  if (job !== undefined) {
    const fix = command`${change} && kubectl delete ${{ ...workload, kind: 'Job', name: job }}`;
    return { fix, warning: 'Deletes the Job that has the old template.' };
  }
  if (isCronJob) return { fix: change };
  // A StatefulSet waits for a Pod that is not Ready, even if the template changes. A ReplicaSet replaces no Pod at all.
  // https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback
  const stays =
    object.kind === 'Pod' &&
    (workload.kind === 'StatefulSet' ? !isReady(object) : !rollingKinds.includes(workload.kind));
  return { fix: stays ? command`${change} && kubectl delete ${object}` : change, warning: 'Replaces the Pods.' };
}

/** Changes fields of a container or an init container: see `changePods`. */
export function changeContainer(
  object: Pod | PodController,
  name: string,
  fields: object,
  shortly?: (workload: Ref) => Command,
): Repair {
  const isInit = podSpecOf(object)?.initContainers?.some(container => container.name === name);
  return changePods(object, { [isInit ? 'initContainers' : 'containers']: [{ name, ...fields }] }, shortly);
}

/** Gives a container another image: see `changePods`. */
export function setImage(object: Pod | PodController, container: string, image: string | Input): Repair {
  const set = (target: Ref): Command => command`kubectl set image ${target} ${container}=${image}`;
  // The image is mutable, even in a Pod.
  const isAlone = object.kind === 'Pod' && !object.metadata.ownerReferences?.length;
  return isAlone ? { fix: set(toRef(object)) } : changeContainer(object, container, { image }, set);
}

/** Sets the request, the limit or both of one resource, such as `memory`: see `changePods`. */
export function setResource(
  object: Pod | PodController,
  container: string,
  resource: string,
  { request, limit }: { readonly request?: string | Input | undefined; readonly limit?: string | Input | undefined },
): Repair {
  const resources = { requests: request && { [resource]: request }, limits: limit && { [resource]: limit } };
  const requests = request !== undefined && command`--requests=${resource}=${request}`;
  const limits = limit !== undefined && command`--limits=${resource}=${limit}`;
  const set = (workload: Ref): Command =>
    command`kubectl set resources ${workload} -c ${container} ${requests} ${limits}`;
  return changeContainer(object, container, { resources }, set);
}

/** Replaces all Pods of the workload of this Pod. A Pod without a controller is created again. */
export function restartPods(pod: Pod): Repair {
  const workload = workloadOf(pod);
  if (workload.kind === 'Pod') return changePods(pod, {});
  // A StatefulSet waits for a Pod that is not Ready.
  const rolls = rollingKinds.includes(workload.kind) && (workload.kind !== 'StatefulSet' || isReady(pod));
  return rolls
    ? { fix: command`kubectl rollout restart ${workload}`, warning: 'Replaces the Pods.' }
    : { fix: command`kubectl delete ${pod}`, warning: 'Replaces the Pod.' };
}

/** Shows the status and the events of an object. */
export const describe = (object: Target): Command => command`kubectl describe ${object}`;

/** Shows the end of the log of a container. `previous`: of its run before the last restart. */
export const showLog = (pod: Target, container: string, previous = false): Command =>
  command`kubectl logs ${pod} -c ${container} --tail=50 ${previous && command`--previous`}`;

/** Shows the end of the log of a systemd unit, such as `kubelet`. */
export const showJournal = (node: string, unit: string): Command =>
  onNode(node, command`journalctl -u ${unit} -n 100 --no-pager`);

/** Restarts a systemd unit, such as `kubelet`. */
export const restartUnit = (node: string, unit: string): Command => onNode(node, command`systemctl restart ${unit}`);

/**
 * Runs a script of sed on a file of a Node. A copy of the file stays in /root, because the kubelet would run a copy beside
 * a manifest as another static Pod. `literal` writes text for the script.
 */
export const editFile = (node: string, file: string, script: string): Command =>
  onNode(node, command`cp --backup=numbered ${file} /root/ && sed -i ${script} ${file}`);

/** Escapes text for the pattern or the replacement of `s|pattern|replacement|` in sed. */
export const literal = (text: string): string => text.replace(/[\\|&.*[\]^$]/g, '\\$&').replaceAll('\n', ' ');

/** Replaces text in a file of a Node: see `editFile`. */
export const replaceInFile = (node: string, file: string, from: string, to: string): Command =>
  editFile(node, file, `s|${literal(from)}|${literal(to).replace(/\\([.*[\]^$])/g, '$1')}|`);

/** Runs commands one after another, until a command fails. All run where the first runs. */
export const inOrder = (first: Command, ...others: readonly Command[]): Command => ({
  ...first,
  words: [...first.words, ...others.flatMap(({ words }) => ['&&', ...words])],
});
