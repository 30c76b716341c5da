import type { EtcdKey } from '../documents/etcd-status.ts';
import type { Pod } from '../resources/pod.ts';
import { type Command, command } from './commands.ts';
import { flagsOf } from './control-plane.ts';
import { isLoopbackUrl, parseEtcdUrl, urlsIn } from './etcd.ts';

/** Runs etcdctl in a static Pod of etcd: `` etcdctl(key, command`member list`) ``. */
export const etcdctl = ({ pod, endpoint, ca, certificate, key }: EtcdKey, words: Command): Command =>
  command`kubectl exec -n kube-system ${pod} -c etcd -- etcdctl --endpoints=${endpoint} --cacert=${ca} --cert=${certificate} --key=${key} ${words}`;

/** Gives the free space in the file of each member back. A member does not answer in the meantime. */
export const defragment = (key: EtcdKey): Command => etcdctl(key, command`defrag --cluster --command-timeout=5m`);

/** The URL at which an API server on the same Node reaches a member. Undefined: the flags show no valid URL. */
export function localUrlOf(member: Pod): string | undefined {
  const urls = urlsIn(flagsOf(member)?.get('listen-client-urls'))
    .filter(url => parseEtcdUrl(url))
    .map(url => url.replace('//0.0.0.0:', '//127.0.0.1:').replace('//[::]:', '//[::1]:'));
  return urls.find(isLoopbackUrl) ?? urls[0];
}
