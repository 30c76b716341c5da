import { Cluster, Node } from 'kubefault/resources';
import { defineCheck, distributionOf, minorVersion, nameSomeNodes, parseVersion, plural, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No planned upgrade skips a minor version, is a downgrade, or leaves a kubelet too old',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/releases/version-skew-policy/',
  subject: Cluster,
  reads: [Node],
  messages: {
    skips: {
      text: 'the planned upgrade from {current} to {target} skips a minor version',
      repair: 'Upgrade to {next} first, and from there one minor version at a time.',
    },
    goesBack: {
      text: 'the planned version {target} is a downgrade from {current}',
      repair: 'Correct cluster.targetVersion in the configuration. Kubernetes does not support downgrades.',
    },
    kubeletsTooOld: {
      text: 'the planned version {target} exceeds the supported version skew for {kubelets} (oldest: v1.{oldest})',
      repair: 'Upgrade the kubelets of these Nodes first: {nodes}.',
    },
  },
  causedBy: { 'maintenance/version-skew-kubelet': 'related' },

  examine({ version }, { cannotTell, list, report, settings, skip }) {
    const { targetVersion } = settings;
    if (!targetVersion) return skip('has no planned upgrade: cluster.targetVersion is not set');
    const target = minorVersion(targetVersion);
    const current = minorVersion(version);
    if (target === undefined || current === undefined)
      return cannotTell('the current or the planned version is unknown');
    const data = { current: version, target: targetVersion };
    const patch = parseVersion(targetVersion)?.patch ?? Number.POSITIVE_INFINITY;
    if (target < current || (target === current && patch < (parseVersion(version)?.patch ?? 0)))
      return report('goesBack', data);
    if (target > current + 1) report('skips', { ...data, next: `v1.${current + 1}` });

    const kubelets = list(Node)
      .filter(node => !distributionOf(node).lacksKubelet)
      .map(node => ({ node, minor: minorVersion(node.status?.nodeInfo?.kubeletVersion) }));
    if (kubelets.some(({ minor }) => minor === undefined)) cannotTell('the version of a kubelet is unknown');
    // A kubelet below v1.25 may be two minor versions behind, and later kubelets three.
    const tooOld = kubelets.filter(({ minor = target }) => target - minor > (minor < 25 ? 2 : 3));
    if (tooOld.length === 0) return;
    const nodes = nameSomeNodes(tooOld.map(({ node }) => node));
    const oldest = Math.min(...tooOld.map(({ minor = target }) => minor));
    const related = tooOld.map(({ node }) => toRef(node));
    report('kubeletsTooOld', { ...data, kubelets: plural(tooOld.length, 'kubelet'), oldest, nodes }, { related });
  },
});
