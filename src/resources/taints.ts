import type { V1Taint, V1Toleration } from '@kubernetes/client-node';
import type { Wire } from './wire.ts';

export type Taint = Wire<V1Taint>;
export type Toleration = Wire<V1Toleration>;

/**
 * Does a toleration cover a taint? An empty effect covers all effects. An empty key with `Exists` covers all keys. An
 * empty operator means `Equal`. `Lt` and `Gt` compare whole numbers.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#concepts
 */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false;
  const operator = toleration.operator || 'Equal';
  if (!toleration.key) return operator === 'Exists';
  if (toleration.key !== taint.key) return false;
  if (operator === 'Exists') return true;
  if (operator === 'Equal') return (toleration.value ?? '') === (taint.value ?? '');
  const [limit, found] = [wholeNumber(toleration.value), wholeNumber(taint.value)];
  if (limit === undefined || found === undefined) return false;
  if (operator === 'Lt') return found < limit;
  return operator === 'Gt' && found > limit;
}

const wholeNumber = (text: string | undefined): bigint | undefined =>
  text !== undefined && /^-?\d+$/.test(text) ? BigInt(text) : undefined;

/** Matches the keys of taints that follow from the condition of a Node. */
const keyOfCondition = new RegExp(
  [
    '^node\\.kubernetes\\.io/(not-ready|unreachable|unschedulable|out-of-service|network-unavailable|(disk|memory|pid)-pressure)$',
    '^node\\.cloudprovider\\.kubernetes\\.io/(uninitialized|shutdown)$',
    // Network and storage add-ons remove this taint once they run on the Node.
    '/agent-not-ready$',
  ].join('|'),
);

/**
 * Does a taint follow from the condition of its Node, or from a cordon? Such a taint is removed once the Node is
 * healthy or uncordoned. Any other taint reserves the Node for some Pods.
 * https://kubernetes.io/docs/reference/labels-annotations-taints/
 */
export const isTaintOfCondition = ({ key = '' }: Taint): boolean => keyOfCondition.test(key);
