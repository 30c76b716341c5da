import { ConfigMap, Pod } from 'kubefault/resources';
import { command, defineCheck, input, kubeadmNode, onNode, parseYaml, type Repair } from 'kubefault/sdk';

/** The ConfigMaps of kubeadm by name, each with the key that kubeadm reads. */
const keys: ReadonlyMap<string, string> = new Map([
  ['kubeadm-config', 'ClusterConfiguration'],
  ['kubelet-config', 'kubelet'],
]);

export default defineCheck({
  version: 1,
  title: 'Every ConfigMap that kubeadm upgrade and kubeadm join need exists and is valid',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/',
  subject: ConfigMap,
  expects: [...keys.keys()].map(name => ({ kind: 'ConfigMap', namespace: 'kube-system', name })),
  reads: [Pod],
  keeps: ['ConfigMap kube-system/kubeadm-config data.ClusterConfiguration'],
  messages: {
    missing: 'does not exist, so kubeadm upgrade and kubeadm join fail',
    keyMissing: 'has no key {key}, so kubeadm upgrade and kubeadm join fail',
    invalid: {
      text: 'is not valid YAML, so kubeadm upgrade and kubeadm join fail: {error} in line {line}',
      repair: 'Correct line {line} of the text under {key}.',
    },
  },
  repair: 'Upload the configuration with which the cluster was created or last upgraded.',

  examine(configMap, { absent, list, report, skip }) {
    const { namespace, name } = configMap?.metadata ?? absent ?? {};
    const key = keys.get(name ?? '');
    if (namespace !== 'kube-system' || !key) return skip('is not a kubeadm ConfigMap');
    const { data = {} } = configMap ?? {};
    if (!Object.hasOwn(data, key)) {
      const pods = list(Pod, { namespace });
      const isOfKubeadm = pods.some(({ metadata: { annotations = {} } }) =>
        Object.keys(annotations).some(annotation => annotation.startsWith('kubeadm.kubernetes.io/')),
      );
      if (!isOfKubeadm) return skip('is not needed: kubeadm did not create the control plane');
      const repair = (): Repair | undefined => {
        const node = kubeadmNode({ list });
        const part = name === 'kubeadm-config' ? 'kubeadm' : 'kubelet';
        const upload = command`kubeadm init phase upload-config ${part} --config ${input('FILE')}`;
        const warning = 'Settings that the file lacks get their defaults at the next upgrade or join.';
        return node === undefined ? undefined : { fix: onNode(node, upload), warning };
      };
      return configMap ? report('keyMissing', { key }, { repair }) : report('missing', {}, { repair });
    }
    // The text of kubelet-config stays masked.
    const parsed = name === 'kubeadm-config' ? parseYaml(data[key] ?? '') : undefined;
    if (parsed && 'error' in parsed) report('invalid', { key, error: parsed.error, line: parsed.line });
  },
});
