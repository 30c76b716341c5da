import { Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, flagsOf, mountedFile, type Repair } from 'kubefault/sdk';
import { startsEtcd } from './facts.ts';
import { useVolume } from './repair.ts';

export default defineCheck({
  version: 3,
  title: 'Every etcd member that runs as a static Pod keeps its data on its Node',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster',
  subject: Pod,
  ignores: ['being-deleted'],
  messages: {
    elsewhere: 'has --data-dir {dir} outside of any hostPath volume, so a container restart loses the data',
    unset: 'has no --data-dir, so a container restart loses the data',
  },
  repair: 'Save a snapshot of etcd. Then put --data-dir on a hostPath volume in /etc/kubernetes/manifests/etcd.yaml.',

  examine(pod, { cannotTell, report, skip }) {
    if (componentOf(pod) !== 'etcd') return skip('is not a static Pod of etcd');
    const { containers = [], volumes = [] } = pod.spec ?? {};
    const container = containers.find(({ name }) => name === 'etcd') ?? containers[0];
    if (!container?.command?.length && !container?.args?.length) return cannotTell('its command line is not known');
    const flags = flagsOf(pod);
    // With a configuration file, etcd ignores all flags and environment variables.
    if (flags?.has('config-file')) return skip('uses --config-file, and the API does not show that file');
    const dir = flags?.get('data-dir');
    if (dir === '' && container.env?.some(({ name }) => name === 'ETCD_DATA_DIR'))
      return skip('takes its data directory from ETCD_DATA_DIR, whose value is masked');
    if (!dir && !startsEtcd(container)) return skip('another program starts etcd and sets --data-dir');
    const repair = (): Repair => useVolume(pod, container);
    if (!dir) return report('unset', {}, { repair });
    const volume = mountedFile({ volumes }, container, dir)?.volume;
    const isOnNode = volume !== undefined && volumes.some(({ name, hostPath }) => name === volume && hostPath?.path);
    if (!isOnNode) report('elsewhere', { dir: excerpt(dir) }, { repair });
  },

  evidence: ({ spec }) =>
    (spec?.containers ?? []).flatMap(({ volumeMounts = [] }) =>
      volumeMounts.map(({ name, mountPath }) => {
        const { path, type } = spec?.volumes?.find(volume => volume.name === name)?.hostPath ?? {};
        return `${mountPath} is ${path ? `${path} of the Node${type ? ` (${type})` : ''}` : `volume ${name}, no hostPath`}`;
      }),
    ),
});
