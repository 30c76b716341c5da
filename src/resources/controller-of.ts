import { deploymentAbove, ownerOf, rolloutAbove } from './owner-of.ts';
import type { Ref } from './resource.ts';
import { toRef } from './to-ref.ts';
import type { Metadata } from './wire.ts';

/**
 * The controller at the top of an object's owners: the Deployment of a Pod, not its ReplicaSet. For an object without an
 * owner, returns the object itself.
 *
 * The ReplicaSet and the Job are not read. Their names contain the name of the Deployment or CronJob.
 */
export function controllerOf(object: { readonly kind: string; readonly metadata: Metadata }): Ref {
  const owner = ownerOf(object);
  // A Node owns mirror Pods such as `etcd-worker-1`. The name of the Pod tells more than the name of the Node.
  if (!owner || owner.kind === 'Node') return toRef(object);
  const cronJob = owner.kind === 'Job' ? cronJobOf(owner.name, object.metadata.creationTimestamp) : undefined;
  return cronJob
    ? { ...owner, kind: 'CronJob', name: cronJob }
    : (deploymentAbove(owner, object) ?? rolloutAbove(owner, object) ?? owner);
}

/**
 * Job `backup-29384756` belongs to CronJob `backup` if the number is its scheduled time, in minutes since 1970. The Job
 * was then created on the same day.
 */
function cronJobOf(job: string, created: string | undefined): string | undefined {
  const [, cronJob, minutes] = /^(.+)-(\d{8})$/.exec(job) ?? [];
  if (!cronJob || !created) return undefined;
  const day = 86_400_000;
  const scheduled = Number(minutes) * 60_000;
  return Math.abs(scheduled - Date.parse(created)) < day ? cronJob : undefined;
}
