import { CustomResourceDefinition } from 'kubefault/resources';
import { command, defineCheck, inOrder, json, type Repair } from 'kubefault/sdk';

/** Writes all objects in the storage version, and then forgets the other versions. */
function migrate(definition: CustomResourceDefinition): Repair | undefined {
  const { metadata, spec: { versions = [] } = {}, status } = definition;
  const storage = versions.find(version => version.storage)?.name;
  const areReadable = status?.storedVersions?.every(stored => versions.some(({ name }) => name === stored));
  if (storage === undefined || !areReadable || !versions.some(({ served }) => served)) return undefined;
  // A pipe hides a failure of its first command, so the objects are listed once before.
  const rewrite = command`kubectl get ${metadata.name} -A -o name && kubectl get ${metadata.name} -A -o json | kubectl replace -f -`;
  const forget = command`kubectl patch ${definition} --subresource=status --type=merge -p ${json({ status: { storedVersions: [storage] } })}`;
  return {
    fix: inOrder(rewrite, forget),
    warning: `Writes each object again as ${storage}. Fields that ${storage} lacks are lost.`,
  };
}

export default defineCheck({
  version: 1,
  title: 'Every stored version of a CustomResourceDefinition is still served',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#upgrade-existing-objects-to-a-new-stored-version',
  subject: CustomResourceDefinition,
  ignores: ['being-deleted'],
  options: {
    ignoreDeprecated: {
      description: 'Accept versions that are deprecated and still served',
      type: 'boolean',
      default: false,
    },
  },
  messages: {
    gone: {
      text: 'may have objects stored as {version}, which is missing from spec.versions: such objects cannot be read',
      repair: 'Add version {version} to spec.versions again, with served: false. Then rewrite all objects.',
    },
    notServed: 'may have objects stored as {version}, which is no longer served: an update that removes it fails',
    deprecated: {
      text: 'may have objects stored as {version}, which is deprecated: an update that removes it fails',
      severity: 'low',
    },
  },
  repair: 'Rewrite all objects, and then remove {version} from status.storedVersions.',
  causedBy: { 'access/conversion-webhook-unavailable': 'same-object' },

  examine(definition, { cannotTell, options, report, skip }) {
    const { spec, status } = definition;
    const storedVersions = status?.storedVersions;
    if (!storedVersions) return cannotTell('does not report status.storedVersions');
    if (storedVersions.length === 0) return skip('has never stored an object');
    const versions = spec?.versions ?? [];
    if (versions.length === 0) return cannotTell('defines no version');
    for (const version of storedVersions) {
      const found = versions.find(({ name }) => name === version);
      const at = { key: version, repair: () => migrate(definition) };
      if (!found) report('gone', { version }, at);
      else if (found.storage) continue;
      else if (!found.served) report('notServed', { version }, at);
      else if (found.deprecated && !options.ignoreDeprecated) report('deprecated', { version }, at);
    }
  },

  evidence: ({ spec }) =>
    (spec?.versions ?? []).map(
      ({ name, served, storage }) =>
        `${name}: ${served ? 'served' : 'not served'}${storage ? ', storage version' : ''}`,
    ),
});
