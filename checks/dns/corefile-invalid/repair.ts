import type { Pod } from 'kubefault/resources';
import { type Command, changeCorefile, command, misspelt, pluginsIn, type Ref, type Repair } from 'kubefault/sdk';
import { hiddenServices } from './facts.ts';

export const showCorefile = (configMap: Ref): Command =>
  command`kubectl get ${configMap} -o ${'jsonpath={.data.Corefile}'}`;

/** The plugins that are compiled into CoreDNS. https://coredns.io/plugins/ */
const plugins =
  'acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec dnstap erratic errors etcd file forward geoip grpc header health hosts import k8s_external kubernetes loadbalance local log loop metadata minimal multisocket nsid pprof prometheus ready reload rewrite root route53 secondary sign template timeouts tls trace transfer tsig view whoami';

/** The options that Corefiles of clusters usually have in the blocks of their plugins. */
const properties =
  'denial disable endpoint_pod_names except expire fallthrough force_tcp health_check lameduck max_concurrent max_fails namespaces pods policy prefer_udp prefetch serve_stale success tls_servername ttl';

/** Corrects a misspelt plugin or option. `proxy` became `forward` in CoreDNS 1.5. */
export function correctWord(corefile = '', pod: Pod, error = ''): Repair | undefined {
  const [, kind, wrong = ''] = /unknown (directive|property) '([\w-]+)'/i.exec(error) ?? [];
  const right =
    wrong === 'proxy' ? 'forward' : misspelt(wrong, (kind === 'property' ? properties : plugins).split(' '));
  const [line] = new RegExp(`\\n[ \\t]*${wrong}\\s`).exec(corefile) ?? [];
  return right && line ? changeCorefile(pod, line, line.replace(wrong, right)) : undefined;
}

/** Adds the plugin as kubeadm writes it to the block for all names. */
export function addKubernetes(corefile: string, pod: Pod, domain: string): Repair | undefined {
  const names = pluginsIn(corefile).map(({ name }) => name);
  const wrong = names.find(name => misspelt(name, ['kubernetes']));
  if (wrong) return correctWord(corefile, pod, `Unknown directive '${wrong}'`);
  const [start] = /^\.(?::53)? +\{\n/m.exec(corefile) ?? [];
  if (start === undefined || corefile.split(start).length > 2) return undefined;
  const plugin = `    kubernetes ${domain} in-addr.arpa ip6.arpa {\n       pods insecure\n       fallthrough in-addr.arpa ip6.arpa\n       ttl 30\n    }\n`;
  return changeCorefile(pod, start, start + plugin);
}

/** Adds `fallthrough` to the plugin that hides Services. If that does not help, removes a plugin without records. */
export function uncover(
  corefile: string,
  pod: Pod,
  { plugin, services }: NonNullable<ReturnType<typeof hiddenServices>>,
  domain: string,
): Repair | undefined {
  const helps = (from: string, to: string): boolean =>
    !hiddenServices(
      corefile.replace(from, () => to),
      services,
      domain,
    );
  const blocks = corefile.matchAll(new RegExp(`^([ \\t]*)${plugin}\\b(.*)\\{\\n(?:.*\\n)*?[ \\t]*\\}\\n`, 'gm'));
  for (const [block, indent, args] of blocks) {
    const start = `${indent}${plugin}${args}{\n`;
    const passing = `${start}${indent}   fallthrough\n`;
    if (helps(start, passing)) return changeCorefile(pod, start, passing);
    const [limited] = /\bfallthrough +\S.*/.exec(block) ?? [];
    const widened = limited && block.replace(limited, 'fallthrough');
    if (widened && helps(block, widened)) return changeCorefile(pod, block, widened);
    if (plugin === 'hosts' || /\banswer\b/.test(block)) continue;
    const warning = `Removes this ${plugin} plugin for all of its names, and replaces the CoreDNS Pods.`;
    if (helps(block, '')) return { ...changeCorefile(pod, block, ''), warning };
  }
  return undefined;
}
