import type { Node, Pod } from '../../resources/index.ts';
import { podRequests } from '../capacity.ts';
import { parseQuantity } from '../quantities.ts';
import { allowsNode, notWaiting, untolerated } from '../scheduling.ts';
import { type CustomObject, fieldsAt, hasFields, kept, scalarText } from './fields.ts';
import type { BuiltinSheet } from './sheet.ts';

/** The paths of all fields that `podsWaitingFor` reads. */
export const pathsOfNodeTemplate = ({ nodeTemplate }: BuiltinSheet): readonly string[] =>
  nodeTemplate === undefined
    ? []
    : [
        'spec.limits.*',
        ...['metadata.labels.*', 'spec.taints[].*', 'spec.requirements[].*'].map(path => `${nodeTemplate}.${path}`),
      ];

/** Labels that a cloud gives to Nodes. A Pod may ask for any value, unless the template names the values. */
const labelOfCloud = /^(?:[\w.-]*\.)?(?:kubernetes\.io|k8s\.io|k8s\.aws|azure\.com|karpenter\.sh)\/(?!hostname$)/;

/**
 * The unschedulable Pods for which Karpenter could create a Node from this NodePool or NodeClaim.
 * https://karpenter.sh/docs/concepts/scheduling/
 */
export function podsWaitingFor(object: CustomObject, template: string, pods: readonly Pod[]): readonly Pod[] {
  const valuesAt = (path: string): readonly unknown[] => fieldsAt(object, path).map(({ value }) => value);
  const [labels] = valuesAt(`${template}.metadata.labels`);
  const [limits] = valuesAt('spec.limits');
  const fixed = {
    ...(template !== '' && { 'karpenter.sh/nodepool': object.metadata.name }),
    ...(hasFields(labels) && labels),
  };
  const requirements = valuesAt(`${template}.spec.requirements[]`);
  const canHave = (key: string, value: string): boolean => {
    const own = requirements.filter(requirement => kept(requirement, 'key') === key);
    const allows = (requirement: unknown): boolean => {
      const isListed = [kept(requirement, 'values')].flat().includes(value);
      return { In: isListed, NotIn: !isListed, DoesNotExist: false }[scalarText(kept(requirement, 'operator'))] ?? true;
    };
    return own.length > 0 ? own.every(allows) : labelOfCloud.test(key);
  };
  const taints = valuesAt(`${template}.spec.taints[]`);
  return pods.filter(pod => {
    if (notWaiting(pod)) return false;
    const wanted = wantedLabels(pod).filter(([key, value]) => canHave(key, value));
    const node = {
      metadata: { name: '', labels: { ...Object.fromEntries(wanted), ...fixed } },
      spec: { taints },
    } as Node;
    const isTooLarge = [...podRequests(pod)].some(
      ([name, amount]) => amount > (parseQuantity(scalarText(kept(limits, name))) ?? amount),
    );
    return allowsNode(pod, node) && untolerated(pod, node).length === 0 && !isTooLarge;
  });
}

/** The labels that a Pod names in its nodeSelector and its required node affinity. */
function wantedLabels({ spec }: Pod): readonly (readonly [key: string, value: string])[] {
  const terms = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const ofAffinity = terms
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .flatMap(({ key = '', values = [''] }) => values.map(value => [key, value] as const));
  return [...ofAffinity, ...Object.entries(spec?.nodeSelector ?? {})];
}
