import { isIpAddress, parseEtcdUrl } from 'kubefault/sdk';

/**
 * Why etcd does not start with this URL. Undefined: etcd accepts the URL.
 * https://github.com/etcd-io/etcd/blob/main/client/pkg/types/urls.go
 */
export function problemOf(flag: string, url: string): string | undefined {
  if (/^unixs?:\/\//.test(url)) return undefined;
  const parsed = parseEtcdUrl(url);
  if (!parsed) return 'is not a URL such as https://10.0.0.1:2379';
  const canBind = parsed.host === 'localhost' || isIpAddress(parsed.host);
  return flag.startsWith('listen-') && !canBind ? 'has a hostname instead of an IP address' : undefined;
}
