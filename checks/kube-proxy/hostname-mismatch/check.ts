import { DaemonSet, Pod } from 'kubefault/resources';
import { defineCheck, excerpt, flagValue, isLive, ownerOf, type Reader } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every --hostname-override of kube-proxy matches the name of its Node',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/command-line-tools-reference/kube-proxy/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  enriches: [DaemonSet],
  messages: {
    otherName: 'sets --hostname-override to {name}, but runs on Node {node}',
    sameName: 'takes --hostname-override from the variable {variable}, which has one value on {nodes} Nodes',
    otherField: 'sets --hostname-override from the field {field}, which is not the name of its Node',
  },
  repair: 'Set --hostname-override to $(NODE_NAME), and take the environment variable NODE_NAME from spec.nodeName.',

  examine(pod, { cannotTell, list, report, skip }) {
    const { metadata, spec, status } = pod;
    if (metadata.namespace !== 'kube-system') return skip('is not a kube-proxy Pod');
    const container = spec?.containers?.find(({ name }) => name === 'kube-proxy');
    if (!container) return skip('is not a kube-proxy Pod');
    if (!container.command?.length && !container.args?.length) return cannotTell('its command line is not known');
    const name = flagValue(container, 'hostname-override');
    if (!name) return skip('uses the hostname of its machine');
    const { nodeName: node } = spec ?? {};
    if (!node) return cannotTell('is not scheduled yet');
    // A shell also replaces `$NAME` and `${NAME}`.
    const isScript = [...(container.command ?? []), ...(container.args ?? [])].includes('-c');
    const [, variable] = (isScript ? /^\$[({]?(\w+)[)}]?$/ : /^\$\((\w+)\)$/).exec(name) ?? [];
    const at = {
      since: status?.startTime,
      repair: (reader: Reader<typeof DaemonSet>) => repairOf(pod, name, variable, reader),
    };
    if (!variable) {
      // kube-proxy converts the hostname to lower case.
      if (name.toLowerCase() !== node) report('otherName', { name: excerpt(name, 100), node }, at);
      return;
    }
    const source = container.env?.findLast(candidate => candidate.name === variable);
    if (!source && isScript) return skip('takes the name from its shell');
    if (!source) return skip('config/unresolved-variable-reference reports an undefined environment variable');
    const field = source.valueFrom?.fieldRef?.fieldPath;
    if (field === 'spec.nodeName') return;
    if (field) return report('otherField', { field }, at);
    const { configMapKeyRef, secretKeyRef } = source.valueFrom ?? {};
    if (!Object.hasOwn(source, 'value') && !configMapKeyRef && !secretKeyRef)
      return cannotTell(`the environment variable ${variable} has no value`);
    // The value is masked. If it uses no field of the Pod, all Pods of a DaemonSet get the same value.
    const before = container.env?.slice(0, container.env.indexOf(source)) ?? [];
    const owner = before.some(({ valueFrom }) => valueFrom?.fieldRef) ? undefined : ownerOf(pod);
    const siblings = owner?.kind === 'DaemonSet' ? list(Pod, { namespace: 'kube-system', owner }).filter(isLive) : [];
    const nodes = new Set(siblings.flatMap(sibling => sibling.spec?.nodeName ?? [])).size;
    if (nodes > 1) report('sameName', { variable, nodes }, at);
    else skip('takes the name from an environment variable whose value is masked');
  },
});
