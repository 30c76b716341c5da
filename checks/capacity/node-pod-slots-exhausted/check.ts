import { Node, Pod } from 'kubefault/resources';
import { defineCheck, earliest, plural, type Repair, showPodsOn, toRef, unscheduledSince } from 'kubefault/sdk';
import { acceptsPods, podSlots } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'A Node has room for another Pod within its maxPods',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/best-practices/cluster-large/',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Pod],
  options: {
    maxRatio: {
      description: 'A Node is full above this ratio of Pods to allocatable Pods',
      type: 'number',
      exclusiveMinimum: 0,
      default: 0.95,
    },
  },
  messages: {
    full: {
      text: 'has {used} of at most {most} Pods, and {waiting} Pending (Too many pods)',
      severity: 'high',
    },
    nearlyFull: 'has {used} of at most {most} Pods, and no other Node has more room',
  },
  repair: 'Add a Node. Or raise maxPods in the kubelet configuration, if the Node has enough Pod IP addresses.',

  examine(node, { cannotTell, derive, options, report, skip }) {
    if (!acceptsPods(node)) return skip('is not schedulable for ordinary Pods');
    const slots = derive(podSlots);
    const { used = 0, most = 0, waiting = [] } = slots.get(node.metadata.name) ?? {};
    if (most === 0) return cannotTell('does not report status.allocatable.pods');
    const repair = (): Repair => ({ look: showPodsOn(node.metadata.name) });
    if (waiting.length > 0) {
      const text = `${plural(waiting.length, 'Pod')} ${waiting.length === 1 ? 'is' : 'are'}`;
      const since = earliest(waiting.flatMap(pod => unscheduledSince(pod) ?? pod.metadata.creationTimestamp ?? []));
      // An autoscaler may be adding a Node. The checks of scheduling have the same grace.
      return report('full', { used, most, waiting: text }, { since, grace: '2m', related: waiting.map(toRef), repair });
    }
    const isFull = (slot: { readonly used: number; readonly most: number }): boolean =>
      slot.used / slot.most > options.maxRatio;
    if (isFull({ used, most }) && [...slots.values()].every(isFull)) report('nearlyFull', { used, most }, { repair });
  },
});
