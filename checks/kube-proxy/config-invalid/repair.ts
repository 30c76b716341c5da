import { ConfigMap, type DaemonSet, type Pod } from 'kubefault/resources';
import {
  changeProxy,
  correctReferences,
  type Input,
  input,
  kubeadmAddon,
  lineOfField,
  misspelt,
  type Reader,
  type Ref,
  type Repair,
  replaceInConfigMap,
} from 'kubefault/sdk';
import type { Problem } from './facts.ts';

/** Corrects the name of a missing ConfigMap, or lets kubeadm write the ConfigMap again. */
export function restore(
  set: DaemonSet,
  name: string,
  { list }: Pick<Reader<typeof ConfigMap | typeof Pod>, 'list'>,
): Repair | undefined {
  const similar = misspelt(
    name,
    list(ConfigMap, { namespace: 'kube-system' }).map(({ metadata }) => metadata.name),
  );
  const { fix } = similar === undefined ? {} : correctReferences(set, 'ConfigMap', { name }, { name: similar });
  if (fix) return changeProxy(set, fix);
  return name === 'kube-proxy' ? kubeadmAddon({ list }, 'kube-proxy', { resetsProxyConfig: true }) : undefined;
}

/** Corrects the line of a refused value. If the right value is not known, a person has to supply the value. */
export function correctField(
  set: DaemonSet,
  configMap: Ref,
  file: string,
  { problem, field, value, wanted }: Problem,
): Repair | undefined {
  const line = lineOfField(file, field);
  if (!line) return undefined;
  const change = (...to: readonly (string | Input)[]): Repair =>
    changeProxy(set, replaceInConfigMap(configMap, line.text, ...to));
  // kube-proxy refuses a feature gate that it no longer has, whatever its value is.
  if (field.startsWith('featureGates.')) return change('');
  // A file of another kind, such as a kubeconfig, needs more than another header.
  if (problem === 'wrongKind') return /^kubeproxy/i.test(value) ? change(line.start, wanted) : undefined;
  const choices = /^(?:value of )?(\w+(?:, \w+)+)$/.exec(wanted)?.[1]?.split(', ') ?? [];
  const unquoted = /^"(true|false|-?\d+)"$/.exec(value)?.[1];
  const fitsUnquoted = unquoted !== undefined && wanted === (/\d/.test(unquoted) ? 'whole number' : 'boolean');
  return change(line.start, (fitsUnquoted ? unquoted : misspelt(value.replaceAll('"', ''), choices)) ?? input('VALUE'));
}
