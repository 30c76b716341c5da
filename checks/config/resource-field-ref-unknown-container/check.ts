import { CronJob, Job, Pod } from 'kubefault/resources';
import {
  correctReferences,
  defineCheck,
  groupBy,
  misspelt,
  podSpecOf,
  type Repair,
  templateLeftOut,
  workloads,
} from 'kubefault/sdk';
import { unknownContainers } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'Every resourceFieldRef refers to a container that exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/pods/downward-api/#downwardapi-resourceFieldRef',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  since: { written: 'spec' },
  messages: {
    unknown: {
      text: 'has a resourceFieldRef to container {container}, which the Pod does not have ({places})',
      repair: 'Set containerName of {place} to one of these names: {existing}.',
    },
  },

  fields: ['resourceFieldRef'],

  examine(object, { cannotTell, list, report, skip }) {
    const leftOut = object.kind === 'Pod' ? undefined : templateLeftOut(object, { list });
    if (leftOut) return skip(leftOut);
    const spec = podSpecOf(object);
    if (!spec?.containers?.length) return cannotTell('names no container');
    const unknown = unknownContainers(spec);
    if (unknown.length === 0) return;
    const existing = [...(spec.initContainers ?? []), ...spec.containers].map(({ name = '' }) => name);
    for (const [container, references] of groupBy(unknown, reference => reference.container)) {
      const places = references.map(({ place }) => place);
      const data = { container, places: places.join(', '), place: places[0] ?? '', existing: existing.join(', ') };
      const name = existing.length === 1 ? existing[0] : misspelt(container, existing);
      const repair =
        name === undefined
          ? undefined
          : (): Repair => correctReferences(object, 'Container', { name: container }, { name });
      report('unknown', data, { key: container, repair });
    }
  },
});
