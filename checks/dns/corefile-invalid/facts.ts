import type { PodLog, PodLogKey } from 'kubefault/documents';
import type { Pod, Service } from 'kubefault/resources';
import { type CorefilePlugin, type Duration, excerpt, isInZone, isReady, pluginsIn } from 'kubefault/sdk';

/** The names of the containers that mount a ConfigMap. */
function containersWith({ spec }: Pod, configMap: string): readonly string[] {
  const volumes = (spec?.volumes ?? []).filter(volume => volume.configMap?.name === configMap).map(({ name }) => name);
  return (spec?.containers ?? [])
    .filter(({ volumeMounts = [] }) => volumeMounts.some(({ name }) => volumes.includes(name)))
    .map(({ name = '' }) => name);
}

export const readsCorefile = (pod: Pod, configMap: string): boolean => containersWith(pod, configMap).length > 0;

/** The logs that can report whether CoreDNS accepts the Corefile, newest first. */
export const logsOf = (pod: Pod, configMap: string): readonly PodLogKey[] =>
  containersWith(pod, configMap).flatMap(container => {
    const key = { namespace: pod.metadata.namespace ?? '', pod: pod.metadata.name, container };
    const status = pod.status?.containerStatuses?.find(({ name }) => name === container);
    const mayHaveCrashed = !isReady(pod) && status?.restartCount !== 0;
    return mayHaveCrashed ? [key, { ...key, previous: true }] : [key];
  });

/** The last message of CoreDNS about its Corefile. `error` is undefined if CoreDNS has loaded the Corefile. */
interface Verdict {
  readonly at: string | undefined;
  readonly error?: string;
}

const loaded = /plugin\/reload: Running configuration /;
/** CoreDNS repeats this line every 30 seconds until the braces are right. It does not log the repair. */
const unparsed = /plugin\/reload: Corefile parse failed: (.*)/;
const unloaded =
  /plugin\/reload: Corefile changed but reload failed: (?:starting with listener file descriptors: )?(.*)/;
/** With such a line, CoreDNS exits at startup. Other lines of plugins begin with a level: `[ERROR] plugin/...`. */
const notStarted = /^(\S*Corefile:\d+ - .*|plugin\/(?!kubernetes:).*)/;

/**
 * Finds the last log message of CoreDNS about its Corefile. Undefined: the logs have none.
 * https://coredns.io/plugins/reload/
 */
export function verdictIn(
  logs: readonly (PodLog | undefined)[],
  { older }: { readonly older: (time: string, than: Duration) => boolean },
): Verdict | undefined {
  for (const log of logs) {
    const last = log?.tail.findLast(({ text }) =>
      [loaded, unparsed, unloaded, notStarted].some(pattern => pattern.test(text)),
    );
    if (!last) continue;
    const { at, text } = last;
    const isRepaired = unparsed.test(text) && at !== undefined && older(at, '5m');
    const error = [unparsed, unloaded, notStarted].flatMap(pattern => pattern.exec(text)?.[1] ?? [])[0];
    return error === undefined || isRepaired ? { at } : { at, error: excerpt(error) };
  }
  return undefined;
}

/** Does a Corefile use a plugin? Undefined: an imported file may use the plugin. */
export function hasPlugin(corefile: string, plugin: string): boolean | undefined {
  const names = pluginsIn(corefile).map(({ name }) => name);
  if (names.includes(plugin)) return true;
  return /^\s*import\s/m.test(corefile) ? undefined : false;
}

/** The DNS response codes of errors. */
const errors = ['NXDOMAIN', 'SERVFAIL', 'REFUSED'];

/**
 * The Services that do not resolve, because another plugin returns an error for them. The order in the Corefile does
 * not matter: `template` and `hosts` always come before `kubernetes`.
 * https://coredns.io/plugins/template/
 * https://coredns.io/plugins/hosts/
 */
export function hiddenServices(
  corefile: string,
  services: readonly Service[],
  clusterDomain: string,
): { readonly plugin: string; readonly services: readonly Service[] } | undefined {
  const plugins = pluginsIn(corefile);
  // If several server blocks match, the longest name wins.
  const [zone] = plugins
    .flatMap(({ zones }) => zones)
    .filter(name => isInZone(`svc.${clusterDomain}`, name))
    .toSorted((a, b) => b.length - a.length);
  for (const plugin of plugins.filter(({ zones }) => zone !== undefined && zones.includes(zone))) {
    const hides = plugin.name === 'hosts' ? hostsHides(plugin) : plugin.name === 'template' && templateHides(plugin);
    const hidden = hides
      ? services.filter(({ metadata }) => hides(`${metadata.name}.${metadata.namespace}.svc.${clusterDomain}`))
      : [];
    if (hidden.length > 0) return { plugin: plugin.name, services: hidden };
  }
  return undefined;
}

type Hides = (host: string) => boolean;

/** Does a plugin answer for a host? A plugin that names no zones has those of its server block. */
const answersFor = (host: string, own: readonly string[], { zones }: CorefilePlugin): boolean =>
  (own.length > 0 ? own : zones).some(zone => isInZone(host, zone));

/** `hosts` fails all names that are not in its file. `fallthrough` passes them on, for all zones or for some. */
function hostsHides(plugin: CorefilePlugin): Hides {
  const [, ...own] = plugin.args;
  const [fallthrough, ...passed] = plugin.options.find(([name]) => name === 'fallthrough') ?? [];
  const passesOn = (host: string): boolean =>
    fallthrough !== undefined && (passed.length === 0 || passed.some(zone => isInZone(host, zone)));
  return host => answersFor(host, own, plugin) && !passesOn(host);
}

/** `template` returns its rcode if the name matches. Only A queries count. */
function templateHides(plugin: CorefilePlugin): Hides {
  const { options } = plugin;
  const [, type = '', ...own] = plugin.args;
  const [, code = ''] = options.find(([name]) => name === 'rcode') ?? [];
  const patterns = options.flatMap(([name, ...texts]) => (name === 'match' ? texts.flatMap(patternOf) : []));
  const isError = ['A', 'ANY'].includes(type.toUpperCase()) && errors.includes(code.toUpperCase());
  const matchesAll = !options.some(([name]) => name === 'match');
  return host =>
    isError && answersFor(host, own, plugin) && (matchesAll || patterns.some(pattern => pattern.test(`${host}.`)));
}

/** Converts a Go regular expression. Empty if JavaScript cannot parse it. */
function patternOf(text: string): readonly RegExp[] {
  try {
    return [new RegExp(text.replaceAll('(?P<', '(?<'))];
  } catch {
    return [];
  }
}
