import type { Labels } from '../resources/resource.ts';
import { asText, isAddressWithPort, isCidr, isIpAddress, member } from './parsing.ts';
import { removedFeatureGates } from './removals.ts';
import { excerpt } from './text.ts';

/** A value that kube-proxy refuses in its configuration. */
export interface RefusedValue {
  readonly problem: 'wrongKind' | 'unknownMode' | 'unavailableMode' | 'invalidAddress' | 'wrongType';
  /** The path of the field: `ipvs.syncPeriod`. */
  readonly field: string;
  readonly value: string;
  /** What the value should be, or which kube-proxy accepts the value. */
  readonly wanted: string;
}

/**
 * Is the version of kube-proxy surely between `first` and `last`? Both are minor versions: `29` for v1.29. If several
 * versions are possible, all must be between the two.
 */
type VersionTest = (first: number, last: number) => boolean;

/**
 * The values of a KubeProxyConfiguration that make kube-proxy refuse the file. An empty value counts as unset. Unknown
 * fields are left out, because kube-proxy only warns about them. `nodes` are the labels of the Nodes that use the
 * configuration.
 * https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/
 * https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/apis/config/validation/validation.go
 */
export function refusedProxyConfig(
  config: unknown,
  allowedModes: readonly string[],
  isWithin: VersionTest,
  nodes: Labels = {},
): readonly RefusedValue[] {
  const mode = asText(member(config, 'mode'));
  /** Empty if the value of the field is valid. */
  const refusedUnless = (
    problem: RefusedValue['problem'],
    field: string,
    wanted: string,
    isValid: (text: string) => boolean,
  ): readonly RefusedValue[] => {
    const text = asText(member(config, field));
    return isValid(text) ? [] : [{ problem, field, value: excerpt(text, 80) || '(none)', wanted }];
  };
  const modes = allowedModes.filter(Boolean).join(', ');
  const isAny = (): boolean => true;
  // kube-proxy validates the settings of a mode only if it runs in that mode.
  const isOfUsedMode = (section: string): boolean => !['ipvs', 'nftables'].includes(section) || section === mode;
  return [
    ...refusedUnless('wrongKind', 'apiVersion', apiVersion, text => text === apiVersion),
    ...refusedUnless('wrongKind', 'kind', kind, text => text === kind),
    ...refusedUnless('unknownMode', 'mode', modes, text => allowedModes.includes(text)),
    ...(allowedModes.includes(mode) ? unavailableMode(mode, config, isWithin, nodes) : []),
    ...removedGates(config, isWithin),
    ...addressFields.flatMap(([field, isValid, wanted]) =>
      refusedUnless('invalidAddress', field, wanted, text => text === '' || isValid(text)),
    ),
    ...refusedFields(config, typeRules, isAny),
    ...refusedFields(config, rangeRules, isOfUsedMode),
  ];
}

const [apiVersion, kind] = ['kubeproxy.config.k8s.io/v1alpha1', 'KubeProxyConfiguration'];

/**
 * Refuses a mode that kube-proxy does not have in this version or on this operating system.
 * https://kubernetes.io/docs/reference/networking/virtual-ips/#proxy-modes
 */
function unavailableMode(mode: string, config: unknown, isWithin: VersionTest, nodes: Labels): readonly RefusedValue[] {
  const refused = (wanted: string): readonly RefusedValue[] => [
    { problem: 'unavailableMode', field: 'mode', value: mode, wanted },
  ];
  if (mode === 'userspace' && !isWithin(0, 25)) return refused('v1.25 or older');
  if (mode === 'kernelspace' && nodes['kubernetes.io/os'] !== 'windows') return refused('on Windows');
  if (mode !== 'nftables') return [];
  const firstVersion = member(config, 'featureGates', 'NFTablesProxyMode') === true ? 29 : 31;
  return isWithin(firstVersion, Number.POSITIVE_INFINITY) ? [] : refused(`v1.${firstVersion} or newer`);
}

/** The feature gates that this version of kube-proxy no longer has. */
const removedGates = (config: unknown, isWithin: VersionTest): readonly RefusedValue[] =>
  Object.entries(member(config, 'featureGates') ?? {}).flatMap(([gate, value]) => {
    const firstWithoutGate = removedFeatureGates.get(gate);
    if (firstWithoutGate === undefined || isWithin(0, firstWithoutGate - 1)) return [];
    const field = `featureGates.${excerpt(gate, 80)}`;
    return {
      problem: 'unavailableMode',
      field,
      value: asText(value),
      wanted: `before v1.${firstWithoutGate}`,
    } as const;
  });

/** Is the text an IP address, with or without a port? kube-proxy adds its own port to an address without a port. */
const isAddress = (text: string): boolean => isIpAddress(text) || isAddressWithPort(text);

/** The fields that contain addresses. */
const addressFields: readonly (readonly [field: string, isValid: (text: string) => boolean, wanted: string])[] = [
  ['bindAddress', isIpAddress, 'IP address'],
  ['healthzBindAddress', isAddress, 'IP address with a port'],
  ['metricsBindAddress', isAddress, 'IP address with a port'],
  ['clusterCIDR', text => text.split(',').every(isCidr), 'list of CIDRs'],
];

/** A rule for the values of some fields. `fields` are paths, separated by spaces. */
type Rule = readonly [wanted: string, isValid: (value: unknown) => boolean, fields: string];

const durations =
  'configSyncPeriod conntrack.tcpCloseWaitTimeout conntrack.tcpEstablishedTimeout iptables.minSyncPeriod ' +
  'iptables.syncPeriod ipvs.minSyncPeriod ipvs.syncPeriod ipvs.tcpFinTimeout ipvs.tcpTimeout ipvs.udpTimeout ' +
  'nftables.minSyncPeriod nftables.syncPeriod';

/** A duration of Go: `30s`, `1h30m`, `0`. */
const duration = /^[+-]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/;

/** The type that each field must have. A quoted `"true"` is not a boolean. */
const typeRules: readonly Rule[] = [
  [
    'boolean',
    value => typeof value === 'boolean',
    'enableProfiling iptables.localhostNodePorts iptables.masqueradeAll ipvs.strictARP nftables.masqueradeAll',
  ],
  ['duration such as "30s"', value => typeof value === 'string' && duration.test(value), durations],
  [
    'whole number',
    Number.isInteger,
    'conntrack.maxPerCore conntrack.min iptables.masqueradeBit nftables.masqueradeBit oomScoreAdj',
  ],
];

/** A value of another type passes, because `typeRules` refuse the value. */
const isBetween = (value: unknown, least: number, most: number): boolean =>
  typeof value !== 'number' || (value >= least && value <= most);

const isListOf = (value: unknown, isValid: (text: string) => boolean): boolean =>
  Array.isArray(value) && value.every(item => typeof item === 'string' && isValid(item));

/** The values of `detectLocalMode`: how kube-proxy recognises traffic from Pods of its own cluster. */
const localModes = ['ClusterCIDR', 'NodeCIDR', 'BridgeInterface', 'InterfaceNamePrefix'];
/** Words that kube-proxy accepts instead of a CIDR. They stand for addresses of the Node. */
const wordsForAddresses = ['primary', 'localhost', 'all'];

/** The values that each field may have, if its type is right. */
const rangeRules: readonly Rule[] = [
  ['number from 0 to 31', value => isBetween(value, 0, 31), 'iptables.masqueradeBit nftables.masqueradeBit'],
  ['number from -1000 to 1000', value => isBetween(value, -1000, 1000), 'oomScoreAdj'],
  [
    'number of 0 or more',
    value => isBetween(value, 0, Number.POSITIVE_INFINITY),
    'clientConnection.burst conntrack.maxPerCore conntrack.min',
  ],
  ['duration of 0 or more', value => !String(value).startsWith('-'), durations],
  ['list of CIDRs', value => isListOf(value, isCidr), 'ipvs.excludeCIDRs'],
  [
    'list of CIDRs',
    value => isListOf(value, text => isCidr(text) || wordsForAddresses.includes(text)),
    'nodePortAddresses',
  ],
  [`value of ${localModes.join(', ')}`, value => value === '' || localModes.includes(String(value)), 'detectLocalMode'],
];

/** The fields that break a rule. `isUsed` says whether kube-proxy validates a section such as `ipvs`. */
const refusedFields = (
  config: unknown,
  rules: readonly Rule[],
  isUsed: (section: string) => boolean,
): readonly RefusedValue[] =>
  rules.flatMap(([wanted, isValid, fields]) =>
    fields.split(' ').flatMap(field => {
      const path = field.split('.');
      const value = member(config, ...path) ?? null;
      if (value === null || isValid(value) || !isUsed(path[0] ?? '')) return [];
      return { problem: 'wrongType', field, value: excerpt(JSON.stringify(value), 80), wanted } as const;
    }),
  );
