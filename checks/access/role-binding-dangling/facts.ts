import { Pod } from 'kubefault/resources';
import { isLive, type Reader, type Ref } from 'kubefault/sdk';

/** Does the name match one of these patterns? `*` stands for any text. */
export const namedLike = (name: string, patterns: readonly string[]): boolean =>
  patterns.some(pattern => {
    const [first = '', ...rest] = pattern.split('*');
    const last = rest.pop();
    if (last === undefined) return name === pattern;
    if (!name.startsWith(first) || !name.endsWith(last)) return false;
    let from = first.length;
    for (const part of rest) {
      const at = name.indexOf(part, from);
      if (at < 0) return false;
      from = at + part.length;
    }
    return from <= name.length - last.length;
  });

/** The first of these ServiceAccounts that live Pods use, with its Pods. Undefined if no live Pod uses any of them. */
export function useOf(
  accounts: readonly Ref[],
  { list }: Pick<Reader<typeof Pod>, 'list'>,
): { readonly account: Ref; readonly pods: readonly Pod[] } | undefined {
  for (const account of accounts) {
    const all = list(Pod, { namespace: account.namespace }).filter(isLive);
    const pods = all.filter(({ spec }) => (spec?.serviceAccountName || 'default') === account.name);
    if (pods.length > 0) return { account, pods };
  }
  return undefined;
}
