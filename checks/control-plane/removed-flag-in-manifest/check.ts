import { ConfigMap, Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, minorVersion } from 'kubefault/sdk';
import { components, settingsOfComponent } from './facts.ts';
import { removeSettings } from './repair.ts';

const nouns = { flag: 'flag --', gate: 'feature gate ', plugin: 'admission plugin ' } as const;

export default defineCheck({
  version: 3,
  title: 'No control plane component sets a removed flag, feature gate or admission plugin',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/',
  subject: Pod,
  enriches: [ConfigMap],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  options: {
    table: {
      description: 'Further rows "COMPONENT flag|gate|plugin NAME MINOR", such as "kube-apiserver flag log-dir 26"',
      type: 'array',
      items: { type: 'string', pattern: '^\\S+ (flag|gate|plugin) \\S+ [0-9]+$' },
      default: [] as readonly string[],
    },
  },
  messages: {
    gone: 'sets {setting}, which {component} {version} no longer supports',
    willBeGone: 'sets {setting}, which {component} will no longer support in {version}',
  },
  repair: 'Remove {name} from /etc/kubernetes/manifests/{component}.yaml and from ConfigMap kubeadm-config.',

  examine(pod, { cannotTell, options, report, settings, skip }) {
    const component = componentOf(pod);
    if (!component || !components.some(name => name === component))
      return skip('is not a static Pod of a Kubernetes component');
    const { container, removed } = settingsOfComponent(component, pod, options.table) ?? {};
    if (!container || !removed) return cannotTell('its command line is not known');
    const current = minorVersion(container.image);
    const target = minorVersion(settings.targetVersion);
    if (removed.length > 0 && current === undefined && target === undefined)
      return cannotTell('its image tag has no version, and no targetVersion is configured');
    for (const { kind, name, value, since } of removed) {
      const [setting, key] = [
        `${nouns[kind]}${excerpt(name, 80)}${value === undefined ? '' : `=${value}`}`,
        `${kind} ${name}`,
      ];
      const data = { setting, component, name: `${kind === 'flag' ? '--' : ''}${excerpt(name, 80)}` };
      if (current !== undefined && since <= current)
        report(
          'gone',
          { ...data, version: `v1.${current}` },
          {
            key,
            repair: () =>
              removeSettings(
                pod,
                removed.filter(setting => setting.since <= current),
              ),
          },
        );
      else if (target !== undefined && since <= target)
        report('willBeGone', { ...data, version: `v1.${target}` }, { key });
    }
  },

  evidence: (pod, { get }) => {
    const config = get(ConfigMap, { namespace: 'kube-system', name: 'kubeadm-config' })?.data?.['ClusterConfiguration'];
    const words = new Set(String(config ?? '').split(/[^\w-]+/));
    const again = settingsOfComponent(componentOf(pod) ?? '', pod)?.removed.filter(({ name }) => words.has(name)) ?? [];
    return again.map(({ kind, name }) => `kubeadm-config names ${nouns[kind]}${name} too: an upgrade would restore it`);
  },
});
