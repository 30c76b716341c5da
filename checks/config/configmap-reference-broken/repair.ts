import { ConfigMap, type Pod } from 'kubefault/resources';
import {
  correctReferences,
  input,
  keysOfConfigMap,
  kubeadmAddon,
  misspelt,
  type NameAndKey,
  type PodController,
  patch,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

/**
 * An empty ConfigMap would only hide the finding. So a missing ConfigMap gets a command only if its name is misspelt, or if
 * kubeadm has its content.
 */
export function repairOf(
  object: Pod | PodController,
  wrong: NameAndKey,
  { get, list }: Pick<Reader<typeof ConfigMap | typeof Pod>, 'get' | 'list'>,
): Repair | undefined {
  const { namespace } = object.metadata;
  const configMap = get(ConfigMap, { namespace, name: wrong.name });
  if (!configMap || wrong.key === undefined) {
    const names = list(ConfigMap, { namespace }).map(({ metadata }) => metadata.name);
    const name = misspelt(wrong.name, names);
    if (name === undefined) return namespace === 'kube-system' ? restoreAddon(wrong.name, { list }) : undefined;
    return { ...correctReferences(object, 'ConfigMap', wrong, { name }), advice: `ConfigMap ${name} exists.` };
  }
  const key = misspelt(wrong.key, keysOfConfigMap(configMap));
  if (key === undefined) return { fix: patch(configMap, { data: { [wrong.key]: input('VALUE') } }) };
  return { ...correctReferences(object, 'ConfigMap', wrong, { ...wrong, key }), advice: `Key ${key} exists.` };
}

function restoreAddon(name: string, reader: Pick<Reader<typeof Pod>, 'list'>): Repair | undefined {
  if (name !== 'coredns' && name !== 'kube-proxy') return undefined;
  const repair = kubeadmAddon(reader, name, { resetsProxyConfig: name === 'kube-proxy' });
  return (
    repair && {
      ...repair,
      advice: `kubeadm writes its defaults. If you had changed ConfigMap ${name}, apply your copy instead.`,
    }
  );
}
