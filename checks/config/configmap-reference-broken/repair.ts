import { ConfigMap, type Pod } from 'kubefault/resources';
import {
  correctReferences,
  input,
  keysOfConfigMap,
  misspelt,
  type NameAndKey,
  type PodController,
  patch,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

/** An empty ConfigMap would only hide the finding. So a missing ConfigMap gets a command only if its name is misspelt. */
export function repairOf(
  object: Pod | PodController,
  wrong: NameAndKey,
  { get, list }: Reader<typeof ConfigMap>,
): Repair | undefined {
  const { namespace } = object.metadata;
  const configMap = get(ConfigMap, { namespace, name: wrong.name });
  if (!configMap || wrong.key === undefined) {
    const names = list(ConfigMap, { namespace }).map(({ metadata }) => metadata.name);
    const name = misspelt(wrong.name, names);
    if (name === undefined) return undefined;
    return { ...correctReferences(object, 'ConfigMap', wrong, { name }), advice: `ConfigMap ${name} exists.` };
  }
  const key = misspelt(wrong.key, keysOfConfigMap(configMap));
  if (key === undefined) return { fix: patch(configMap, { data: { [wrong.key]: input('VALUE') } }) };
  return { ...correctReferences(object, 'ConfigMap', wrong, { ...wrong, key }), advice: `Key ${key} exists.` };
}
