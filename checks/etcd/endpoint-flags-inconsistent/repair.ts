import type { Pod } from 'kubefault/resources';
import { changeFlags, flagsOf, manifestOf, type Repair } from 'kubefault/sdk';
import { problemOf } from './facts.ts';

/** Corrects what stands between the scheme and the host in the URLs of a flag, if the URLs are valid afterwards. */
export function addSlashes(pod: Pod, flag: string): Repair {
  const urls = (flagsOf(pod)?.get(flag) ?? '').split(',').map(url => url.replace(/^(https?)[:/]+/, '$1://'));
  return urls.some(url => problemOf(flag, url)) ? {} : changeFlags(manifestOf(pod), { [flag]: urls.join(',') });
}
