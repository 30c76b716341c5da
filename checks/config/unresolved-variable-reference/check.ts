import { ConfigMap, CronJob, Job, Pod, Service } from 'kubefault/resources';
import { defineCheck, fieldsOfSettings, keysOfConfigMap, podSpecOf, templateLeftOut, workloads } from 'kubefault/sdk';
import { definitionOf, variablesUsed } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every environment variable that command, args or env refer to is defined',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/#use-environment-variables-to-define-arguments',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  reads: [ConfigMap, Service],
  since: { written: 'spec' },
  messages: {
    undefined: 'container {container} has an unexpanded $({variable}): no such environment variable',
    undefinedInValue:
      'container {container} has an unexpanded $({variable}) in the value of {holder}: no such environment variable is defined before {holder}',
  },
  repair:
    'Define {variable} under env of container {container}, above its use. For the literal text, write $$({variable}).',
  fields: fieldsOfSettings,
  causedBy: { 'config/configmap-reference-broken': 'same-object' },

  examine(object, { cannotTell, get, list, report, skip }) {
    const leftOut = object.kind === 'Pod' ? undefined : templateLeftOut(object, { list });
    if (leftOut) return skip(leftOut);
    const spec = podSpecOf(object);
    if (!spec?.containers?.length) return cannotTell('names no container');
    const used = variablesUsed(spec);
    if (used.length === 0) return;
    const { enableServiceLinks = true } = spec;
    const { namespace = '' } = object.metadata;
    const reader = {
      keysOf: (name: string) => {
        const found = get(ConfigMap, { namespace, name });
        return found ? keysOfConfigMap(found) : [];
      },
      services: () => (enableServiceLinks ? list(Service, { namespace }).map(({ metadata }) => metadata.name) : []),
    };
    for (const { container, variable, holder } of used) {
      const definition = definitionOf(variable, container, reader);
      const { name = '' } = container;
      const [data, key] = [{ container: name, variable }, `${name}/${variable}`];
      if (definition === 'none' && holder === undefined)
        report('undefined', data, { key, repair: () => repairOf(object, container, variable, reader.keysOf) });
      if (definition === 'none' && holder !== undefined)
        report('undefinedInValue', { ...data, holder }, { key: `${key}/${holder}` });
      if (definition === 'unknown') cannotTell(`a Secret may define ${variable} for container ${name}`);
    }
  },
});
