import { Pod } from 'kubefault/resources';
import { componentOf, defineCheck, excerpt, filesInFlags, isReady, mountedFile } from 'kubefault/sdk';
import { useMountedFiles } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'No control plane component fails to start because a file is not mounted',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/best-practices/certificates/#certificate-paths',
  subject: Pod,
  ignores: ['being-deleted'],
  messages: {
    notMounted: {
      text: 'is not Ready, and does not mount the files in these flags: {flags}',
      repair: 'Correct the path or add a hostPath volume in /etc/kubernetes/manifests/{component}.yaml.',
    },
  },

  examine(pod, { cannotTell, report, skip }) {
    const component = componentOf(pod);
    if (!component) return skip('is not a control plane component');
    // A component reads its files at its start. If it is Ready, the files are in its image.
    if (isReady(pod)) return;
    const { containers = [], volumes = [] } = pod.spec ?? {};
    const container = containers.find(({ name }) => name === component) ?? containers[0];
    if (!container?.command?.length && !container?.args?.length) return cannotTell('its command line is not known');
    const missing = filesInFlags(container).filter(
      ({ path }) => !mountedFile({ containers, volumes }, container, path),
    );
    if (missing.length === 0) return;
    const flags = excerpt(missing.map(({ flag, path }) => `--${flag}=${path}`).join(', '), 300);
    report('notMounted', { flags, component }, { repair: () => useMountedFiles(pod, container, missing) });
  },

  evidence: ({ spec }) =>
    (spec?.containers ?? []).flatMap(({ volumeMounts = [] }) =>
      volumeMounts.map(({ mountPath }) => `mounts ${mountPath}`),
    ),
});
