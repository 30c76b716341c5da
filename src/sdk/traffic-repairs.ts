import type { NetworkPolicy } from '../resources/network-policy.ts';
import type { Pod } from '../resources/pod.ts';
import type { Labels, Ref } from '../resources/resource.ts';
import type { Service } from '../resources/service.ts';
import { formatRef } from '../resources/to-ref.ts';
import { appliedSpecOf, writeBack } from './applied.ts';
import { type Command, command, type Input, input, json, onNode, type Repair } from './commands.ts';
import { jsonPatch, patch, workloadOf } from './repairs.ts';

/** The first ten workloads of some Pods. Under `related`, they let a report find the change of a Pod template. */
export const workloadsOf = (pods: readonly Pod[]): readonly Ref[] =>
  [...new Map(pods.map(workloadOf).map(ref => [formatRef(ref), ref])).values()].slice(0, 10);

/** Replaces the selector of a Service. Without labels, a person has to supply them. */
export function setSelector(service: Service | Ref, labels: Labels = {}): Command {
  const pairs = Object.entries(labels).map(pair => pair.join('='));
  return command`kubectl set selector ${service} ${pairs.join(',') || input('LABELS')}`;
}

/** Sets `targetPort` of the port at this index of a Service. */
export const setTargetPort = (
  service: Service,
  index: number,
  value: string | number | Input = input('PORT', 'number'),
): Command => jsonPatch(service, { op: 'add', path: ['spec', 'ports', index, 'targetPort'], value });

/** Matches labels whose value differs between the Pods of a workload, or between its releases. */
const changingLabel = /(?:hash|revision|generation|version|chart|controller-uid|job-name|pod-name|index)$/;

/** The labels of a Pod that are fit for a selector, because the next Pod of the workload has them too. */
export const lastingLabels = (labels: Labels = {}): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !changingLabel.test(key)));

/** Adds a label to the selector that all wanted Pods have, and no unwanted Pod. Undefined: there is no such label. */
export function narrowSelector(
  service: Service,
  wanted: readonly Labels[],
  unwanted: readonly Labels[],
): Repair | undefined {
  const label = Object.entries(lastingLabels(wanted[0])).find(
    ([key, value]) => wanted.every(labels => labels[key] === value) && unwanted.every(labels => labels[key] !== value),
  );
  if (!label) return undefined;
  const warning = `Pods without the label ${label.join('=')} get no more traffic.`;
  return { fix: patch(service, { spec: { selector: Object.fromEntries([label]) } }), warning };
}

/** Creates a NetworkPolicy. Policies add up, so a new policy can allow traffic without a change of other policies. */
export function createPolicy(namespace: string, name: string, spec: NonNullable<NetworkPolicy['spec']>): Command {
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name }, spec };
  return command`echo ${json(policy)} | kubectl create -n ${namespace} -f -`;
}

/** Writes back the last applied spec of the first policy with which the traffic flows. Undefined: no such policy exists. */
export function restorePolicy(
  policies: readonly NetworkPolicy[],
  worksWith: (earlier: NetworkPolicy) => boolean,
): Repair | undefined {
  for (const policy of policies) {
    const spec = appliedSpecOf(policy);
    if (spec && worksWith({ ...policy, spec }))
      return { fix: writeBack(policy, spec), warning: 'Writes back all last applied rules, which allow more traffic.' };
  }
  return undefined;
}

/** Shows the Pods of a Node, such as its CNI agent and its CSI plugins. */
export const showPodsOn = (node: string): Command =>
  command`kubectl get pods -A -o wide --field-selector spec.nodeName=${node}`;

/** Shows the iptables rules of a Node that drop or reject packets, with their counters. */
export const showDroppingRules = (node: string): Command =>
  onNode(node, command`iptables-save -c | sed -nE ${'/DROP|REJECT/p'}`);
