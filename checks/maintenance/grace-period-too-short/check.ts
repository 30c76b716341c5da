import { CronJob, Job, Pod } from 'kubefault/resources';
import {
  type Container,
  changePods,
  defineCheck,
  lastingContainers,
  madeByOther,
  podSpecOf,
  type Repair,
  wantsPods,
  workloads,
} from 'kubefault/sdk';

/** Matches `sleep 15` and `/bin/sleep 1m` in the command of a hook, also within a shell script. */
const sleepCommand = /(?:^|[\s;&|/])sleep\s+(\d+)(?:s|(m))?(?:$|[\s;&|])/;

/** How long the preStop hook of a container sleeps, in seconds. 0: no sleep was found. */
function sleepBeforeStop({ lifecycle }: Container): number {
  const { sleep, exec } = lifecycle?.preStop ?? {};
  const [, amount = 0, minutes] = sleepCommand.exec(exec?.command?.join(' ') ?? '') ?? [];
  return sleep?.seconds ?? Number(amount) * (minutes ? 60 : 1);
}

export default defineCheck({
  version: 2,
  title: 'Every Pod has enough time to terminate gracefully',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  fields: ['terminationGracePeriodSeconds', 'preStop'],
  messages: {
    hookTooLong:
      'has terminationGracePeriodSeconds {grace}, but the preStop hook of container {container} sleeps for {sleep}s',
    none: 'has terminationGracePeriodSeconds 0, so two Pods with the same name can run at the same time',
  },
  repair: 'Raise terminationGracePeriodSeconds to cover the preStop hook and the shutdown.',

  examine(object, { cannotTell, report, skip }) {
    const made = madeByOther(object);
    if (made) return skip(made);
    if (object.kind !== 'Pod' && !wantsPods(object)) return skip('has no desired Pods');
    const spec = podSpecOf(object);
    if (!spec?.containers?.length) return cannotTell('has no containers');
    const grace = spec.terminationGracePeriodSeconds ?? 30;
    // The program gets the default of 30 seconds after the longest hook.
    const terminationGracePeriodSeconds = 30 + Math.max(0, ...lastingContainers(spec).map(sleepBeforeStop));
    const repair = (): Repair => changePods(object, { terminationGracePeriodSeconds });
    if (grace === 0 && object.kind === 'StatefulSet') return report('none', {}, { repair });
    for (const container of lastingContainers(spec)) {
      const sleep = sleepBeforeStop(container);
      const { name = '' } = container;
      if (sleep > 0 && sleep >= grace) report('hookTooLong', { grace, container: name, sleep }, { key: name, repair });
    }
  },
});
