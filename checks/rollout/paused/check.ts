import { Deployment, ReplicaSet } from 'kubefault/resources';
import {
  command,
  condition,
  defineCheck,
  excerpt,
  lastWritten,
  latest,
  newestReplicaSet,
  type Repair,
  toRef,
} from 'kubefault/sdk';
import { changedImages } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'No Deployment is paused with changes pending',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment',
  subject: Deployment,
  ignores: ['being-deleted'],
  reads: [ReplicaSet],
  grace: '30m',
  messages: { pending: 'is paused, and its last change is not rolled out: {state}' },
  repair: 'Resume the rollout.',

  examine(deployment, { cannotTell, list, report, skip }) {
    const { metadata, spec, status } = deployment;
    if (spec?.replicas === 0) return skip('is scaled to 0');
    if (!spec?.paused) return;
    const sets = list(ReplicaSet, { namespace: metadata.namespace, owner: toRef(deployment) });
    const newest = newestReplicaSet(sets);
    if (!newest && sets.length > 0) return cannotTell('one of its ReplicaSets has no revision');
    const { replicas = 0, updatedReplicas = 0, observedGeneration = 0 } = status ?? {};
    const pods = sets.reduce((sum, set) => sum + (set.status?.replicas ?? 0), 0);
    const all = replicas || pods;
    const isObserved = metadata.generation !== undefined && metadata.generation <= observedGeneration;
    const [image] = newest ? changedImages(newest, deployment) : [];

    let state: string;
    if (!newest) state = 'no Pod was created from its template';
    else if (isObserved && updatedReplicas < all) state = `${updatedReplicas} of ${all} Pods are up to date`;
    else if (image) state = image;
    else return isObserved ? undefined : cannotTell('its controller has not observed the latest generation');
    const { reason, lastTransitionTime } = condition(deployment, 'Progressing') ?? {};
    // The Deployment may have changed long after the pause, so the later time counts. Dumps without managedFields give
    // only the time of the pause.
    const times = [
      reason === 'DeploymentPaused' ? lastTransitionTime : undefined,
      metadata.managedFields?.length ? lastWritten(metadata, 'spec') : undefined,
    ];
    const since = latest(times.filter(time => time !== undefined));
    const repair = (): Repair => ({
      fix: command`kubectl rollout resume ${deployment}`,
      warning: 'Rolls out all changes since the pause, and replaces the Pods.',
    });
    report('pending', { state }, { since, path: ['spec', 'paused'], repair });
  },

  evidence(deployment, { list }) {
    const { metadata } = deployment;
    const sets = list(ReplicaSet, { namespace: metadata.namespace, owner: toRef(deployment) });
    const newest = newestReplicaSet(sets);
    const writers = (metadata.managedFields ?? [])
      .filter(({ manager = '', owns }) => owns.includes('spec') && !manager.startsWith('kube-'))
      .toSorted((a, b) => (b.time ?? '').localeCompare(a.time ?? ''));
    return [
      ...(newest ? changedImages(newest, deployment) : []),
      ...writers.slice(0, 1).map(({ manager, time }) => `last changed by ${manager} at ${time ?? 'an unknown time'}`),
      ...sets.flatMap(set =>
        set.status?.replicas ? `${excerpt(set.metadata.name)}: ${set.status.replicas} Pods` : [],
      ),
    ];
  },
});
