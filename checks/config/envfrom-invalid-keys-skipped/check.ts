import { ConfigMap, Node, Pod } from 'kubefault/resources';
import { containerStatuses, defineCheck, excerpt, parseVersion } from 'kubefault/sdk';

/** The minor version of the kubelets that accept every key, whatever the feature gates are. */
const relaxedSince = 30;

/** Matches the names that older kubelets accept. */
const validName = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/;

export default defineCheck({
  version: 2,
  title: 'Every key that a container loads with envFrom becomes an environment variable',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#configure-all-key-value-pairs-in-a-configmap-as-container-environment-variables',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [ConfigMap, Node],
  messages: {
    skipped:
      'container {container} lacks {keys} of ConfigMap {configMap}: invalid environment variable names for kubelet {version}',
  },
  repair: 'Rename the keys, or set a prefix such as CFG_ in envFrom, so that each name begins with a letter.',

  fields: ['container.envFrom'],

  examine(pod, { cannotTell, get, report, skip }) {
    const { namespace } = pod.metadata;
    const sources = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])].flatMap(
      ({ name: container = '', envFrom = [] }) =>
        envFrom.flatMap(({ prefix = '', configMapRef }) =>
          configMapRef?.name ? { container, prefix, configMap: configMapRef.name } : [],
        ),
    );
    if (sources.length === 0) return skip('loads no ConfigMap with envFrom');
    const node = get(Node, { name: pod.spec?.nodeName ?? '' });
    if (!node) return skip('is not scheduled');
    const { kubeletVersion = '' } = node.status?.nodeInfo ?? {};
    const version = parseVersion(kubeletVersion);
    if (!version) return cannotTell('the version of its kubelet is not known');
    if (version.minor >= relaxedSince) return;
    for (const { container, prefix, configMap } of sources) {
      const keys = Object.keys(get(ConfigMap, { namespace, name: configMap })?.data ?? {});
      const invalid = keys.filter(key => !validName.test(`${prefix}${key}`));
      if (invalid.length === 0) continue;
      const since = containerStatuses(pod).find(({ name }) => name === container)?.state?.running?.startedAt;
      const data = { container, configMap, keys: excerpt(invalid.join(', ')), version: kubeletVersion };
      const related = [{ kind: 'ConfigMap', namespace, name: configMap }];
      report('skipped', data, { key: `${container} ${configMap} ${prefix}`, since, related });
    }
  },
});
