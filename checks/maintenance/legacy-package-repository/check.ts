import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, minorVersion, onNode, type Repair, settingsOfMachine } from 'kubefault/sdk';

/** These repositories get no new versions. */
const frozen = /apt\.kubernetes\.io|yum\.kubernetes\.io|packages\.cloud\.google\.com\/(?:apt|yum)/;

export default defineCheck({
  version: 2,
  title: 'Every Node uses a Kubernetes package repository that offers new versions',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    frozen: 'uses a frozen legacy repository for Kubernetes packages: {source}',
    otherMinor: {
      text: 'gets Kubernetes packages from {source}, which does not have {version}',
      severity: 'high',
    },
  },
  repair: 'Use the repository of pkgs.k8s.io for the wanted minor version on Node {object.name}, with its signing key.',

  examine(node, { cannotTell, derive, read, report, settings: { targetVersion }, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const sources = settings.packageSources?.split('\n') ?? [];
    if (sources.length === 0) return skip('has no Kubernetes package repository');
    const source = sources.find(line => frozen.test(line));
    const repair = (): Repair => {
      const folder = sources.some(line => line.startsWith('baseurl')) ? '/etc/yum.repos.d' : '/etc/apt';
      const files = ['*.list', '*.sources', '*.repo'].map(files => command`--include=${files}`);
      return { look: onNode(node.metadata.name, command`grep -rlE ${files} ${'kubernetes|k8s'} ${folder}`) };
    };
    if (source) report('frozen', { source: urlIn(source) }, { repair });
    const target = minorVersion(targetVersion);
    // CRI-O has a repository for each minor version, too. A mirror may have all versions in one repository.
    const ofMinor = sources.filter(line => /\/v1\.\d+\b/.test(line) && !line.includes('cri-o'));
    const [other] = ofMinor;
    const isOffered = ofMinor.some(line => new RegExp(`/v1\\.${target}\\b`).test(line));
    if (target !== undefined && other && !isOffered && !source)
      report('otherMinor', { source: urlIn(other), version: `v1.${target}` }, { repair });
  },
});

/** The URL in a line of a package source, without scheme and credentials. */
const urlIn = (line: string): string => /https?:\/\/(?:[^/\s@]*@)?(\S+)/.exec(line)?.[1] ?? 'an unknown URL';
