import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packageRoot } from '../../src/package-root.ts';
import { npm } from './npm.ts';

interface Component {
  readonly name: string;
  readonly 'bom-ref': string;
  readonly properties?: readonly { readonly name: string }[];
}

interface Sbom {
  readonly metadata: { readonly component: Component };
  readonly components: readonly Component[];
  readonly dependencies: readonly { readonly ref: string; readonly dependsOn: readonly string[] }[];
}

/** The CycloneDX document of the archive: its packages, the packages that the build has bundled, and Node.js. */
export async function sbom(): Promise<string> {
  // `--omit dev` would also omit each package that a tool for development shares with kubefault.
  const all: Sbom = JSON.parse(await npm('sbom', '--sbom-format', 'cyclonedx', '--package-lock-only'));
  const bundles = await bundledCode();
  const isShipped = ({ name, properties = [] }: Component): boolean =>
    !properties.some(property => property.name === 'cdx:npm:package:development') ||
    bundles.includes(`node_modules/${name}/`);
  const packages = all.components.filter(isShipped).map(one => ({ ...one, scope: 'required', properties: [] }));
  const root = { ...all.metadata.component, name: 'kubefault', type: 'application' };
  const refs = new Set([root, ...packages].map(one => one['bom-ref']));
  const { node: version } = process.versions;
  const document = {
    ...all,
    metadata: { ...all.metadata, component: root },
    components: [...packages, { type: 'platform', name: 'node', version, purl: `pkg:generic/node@${version}` }],
    dependencies: all.dependencies
      .filter(({ ref }) => refs.has(ref))
      .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter(other => refs.has(other)) })),
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

/** The text of all files that contain code of other packages. Comments there name the source files. */
async function bundledCode(): Promise<string> {
  const folder = join(packageRoot, 'dist/src');
  const licenses = (await readdir(folder, { recursive: true })).filter(file => file.endsWith('.licenses.txt'));
  const texts = licenses.map(file => readFile(join(folder, file.replace('.licenses.txt', '')), 'utf8'));
  return (await Promise.all(texts)).join('\n');
}
