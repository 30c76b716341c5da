import { stringify } from 'yaml';
import { archiveName, downloadAddress, version } from '../../src/version.ts';

/** The names of Node.js for processors, with those of Go. */
const architectures = { x64: 'amd64', arm64: 'arm64' };

/**
 * The manifest of the kubectl plugin, for each archive that has a checksum. On Windows, krew starts only .exe files.
 * https://krew.sigs.k8s.io/docs/developer-guide/plugin-manifest/
 */
export function krewManifest(checksums: ReadonlyMap<string, string>, repository: string | undefined): string {
  const platforms = ['darwin', 'linux'].flatMap(os =>
    Object.entries(architectures).flatMap(([ofNode, arch]) => {
      const archive = archiveName(os, ofNode);
      const sha256 = checksums.get(archive);
      const uri = repository ? downloadAddress(repository, archive) : archive;
      const files = [{ from: `${archive.replace('.tar.gz', '')}/*`, to: '.' }];
      return sha256 ? [{ selector: { matchLabels: { os, arch } }, uri, sha256, files, bin: 'kubefault' }] : [];
    }),
  );
  return stringify({
    apiVersion: 'krew.googlecontainertools.github.com/v1alpha2',
    kind: 'Plugin',
    metadata: { name: 'fault' },
    spec: {
      version: `v${version}`,
      homepage: repository,
      shortDescription: 'Test a cluster for the ways clusters fail',
      description: 'Says whether a cluster may be promoted, which cause to repair first, and with which command.\n',
      platforms,
    },
  });
}
