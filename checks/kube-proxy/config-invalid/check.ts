import { Cluster, ConfigMap, DaemonSet, Pod } from 'kubefault/resources';
import {
  asText,
  defineCheck,
  excerpt,
  flagValue,
  formatRef,
  keyedReferences,
  member,
  openFile,
  parseYaml,
  refusedProxyConfig,
  toRef,
} from 'kubefault/sdk';
import { isReadable, type Problem, problemsOfKubeconfig, readableFields, versionTest } from './facts.ts';
import { correctField, restore } from './repair.ts';

const own = { kind: 'ConfigMap', namespace: 'kube-system', name: 'kube-proxy' } as const;

export default defineCheck({
  version: 3,
  title: 'Every configuration file of kube-proxy exists and is valid',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/',
  subject: ConfigMap,
  expects: [own],
  reads: [DaemonSet, Cluster],
  enriches: [Pod],
  keeps: readableFields,
  options: {
    allowedModes: {
      description: 'Valid values of the field mode. "" is the default of the platform',
      type: 'array',
      items: { type: 'string' },
      default: ['', 'iptables', 'ipvs', 'nftables', 'kernelspace'],
    },
  },
  messages: {
    missing: {
      text: 'does not exist, but DaemonSet kube-proxy needs it',
      repair: 'Install the ConfigMap again, with the tool that installed kube-proxy.',
    },
    fileMissing: 'has no key for the file {path}, which {asker} refers to',
    notYaml: '{file} is not valid YAML: {problem} in line {line}',
    wrongKind: '{file} has {field} {value} instead of {wanted}',
    unknownMode: '{file} sets {field} to {value}, which is not one of {wanted}',
    unavailableMode: '{file} sets {field} to {value}, which only kube-proxy {wanted} supports',
    invalidAddress: '{file} sets {field} to {value}, which is not a valid {wanted}',
    wrongType: '{file} sets {field} to {value}, which is not a valid {wanted}',
    noServer: '{file} has no server for its current context',
    fileOutside: '{file} sets {field} to {value}, which no volume of kube-proxy provides',
    noneReady: { text: 'breaks kube-proxy: none of the {desired} kube-proxy Pods is Ready', severity: 'critical' },
  },
  repair: 'Correct the file in the ConfigMap, and restart the DaemonSet kube-proxy.',

  examine(configMap, { cannotTell, get, options, report, skip }) {
    if (configMap && formatRef(toRef(configMap)) !== formatRef(own)) return skip('is not the kube-proxy ConfigMap');
    const daemonSet = get(DaemonSet, own);
    if (!daemonSet) return skip('there is no DaemonSet kube-proxy');
    const spec = daemonSet.spec?.template?.spec ?? {};
    const container = spec.containers?.find(({ name }) => name === 'kube-proxy') ?? spec.containers?.[0];
    if (!container) return cannotTell('DaemonSet kube-proxy has no container');
    const open = (path: string) => openFile(path, spec, container, name => get(ConfigMap, { ...own, name }));
    const references = keyedReferences(spec, 'ConfigMap');
    const configFile = flagValue(container, 'config');
    const kubeconfig = flagValue(container, 'kubeconfig');
    const isWithoutFile = !kubeconfig || open(kubeconfig).state === 'elsewhere';
    if (!configFile && isWithoutFile && references.length === 0)
      return skip('kube-proxy is configured by flags, without a ConfigMap');
    if (configFile && open(configFile).state === 'elsewhere') return skip('the file of --config is not in a ConfigMap');
    let faults = 0;
    const fault: typeof report = (...what) => {
      faults++;
      report(...what);
    };
    const needed = new Set(references.flatMap(({ name, optional }) => (optional ? [] : name)));
    const missing = new Set([...needed].filter(name => !get(ConfigMap, { ...own, name })));
    for (const name of missing)
      fault(
        'missing',
        {},
        { on: { ...own, name }, fields: ['volumes'], repair: reader => restore(daemonSet, name, reader) },
      );

    const examineFile = (path: string, asker: string, problemsOf: (value: unknown) => readonly Problem[]): unknown => {
      const file = open(path);
      if (file.state === 'unknown') return cannotTell(`no known volume provides the file of ${asker}`);
      if (file.state === 'elsewhere' || missing.has(file.configMap)) return undefined;
      const on = { ...own, name: file.configMap };
      if (file.state === 'absent')
        return fault(
          'fileMissing',
          { path: excerpt(path), asker },
          { on, key: asker, fields: ['command', 'args', 'volumes', 'volumeMounts'] },
        );
      if (!isReadable(file)) return skip(`its file ${file.key} of ConfigMap ${file.configMap} is masked`);
      const parsed = parseYaml(file.text());
      if ('refused' in parsed) return cannotTell(`the file of ${asker} ${parsed.refused}`);
      if ('error' in parsed)
        return fault('notYaml', { file: file.key, problem: parsed.error, line: parsed.line }, { on, key: file.key });
      for (const found of problemsOf(parsed.value)) {
        const { problem, ...data } = found;
        fault(
          problem,
          { file: file.key, ...data },
          { on, key: `${file.key} ${data.field}`, repair: () => correctField(daemonSet, on, file.text(), found) },
        );
      }
      return parsed.value;
    };
    const hasVersion = versionTest(container.image, () => get(Cluster, { name: 'cluster' })?.version, cannotTell);
    if (!configFile && !kubeconfig)
      return references.some(({ name }) => name === own.name)
        ? cannotTell('kube-proxy mounts its ConfigMap, but has neither --config nor --kubeconfig')
        : skip('kube-proxy is configured by flags');
    const config =
      configFile &&
      examineFile(configFile, '--config', value =>
        refusedProxyConfig(value, options.allowedModes, hasVersion, spec.nodeSelector),
      );
    // With --config, kube-proxy ignores --kubeconfig. Talos has only flags.
    const path = configFile ? asText(member(config, 'clientConnection', 'kubeconfig')) : kubeconfig;
    const setting = configFile ? 'clientConnection.kubeconfig' : '--kubeconfig';
    if (path) examineFile(path, setting, value => problemsOfKubeconfig(value, path, open));
    const { numberReady, desiredNumberScheduled: desired = 0 } = daemonSet.status ?? {};
    if (faults > 0 && numberReady === 0 && desired > 0) fault('noneReady', { desired });
  },
});
