/** `npm run release -- --out DIR [--repository URL]`: writes the files of a release. See docs/releasing.md. */
import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { create, extract } from 'tar';
import { packageRoot } from '../../src/package-root.ts';
import { archiveName, repository as configured, version } from '../../src/version.ts';
import { addRuntime } from './archive.ts';
import { krewManifest } from './krew.ts';
import { npm } from './npm.ts';
import { sbom } from './sbom.ts';

const program: Command = new Command('npm run release --')
  .requiredOption('--out <folder>', 'the folder for the files')
  .option('--repository <url>', 'the web address of the project (default: repository of package.json)', parseAddress)
  .parse();
const flags = program.opts<{ readonly out: string; readonly repository?: string }>();
const repository = flags.repository ?? configured;
// npm runs a script in the folder of the package.
const out = resolve(process.env['INIT_CWD'] ?? '', flags.out);

function parseAddress(text: string): string {
  if (!/^https:\/\/[\w.:/-]+$/.test(text)) throw new InvalidArgumentError('Expected https://HOST/OWNER/NAME.');
  return text.replace(/(\.git)?\/*$/, '');
}

const pack = (file: string, cwd: string, folder: string): Promise<void> =>
  create({ file: join(out, file), cwd, gzip: true, portable: true }, [folder]);

if (Object.entries(process.config.variables).some(([name, value]) => name.startsWith('node_shared') && value === true))
  program.error(
    `${process.execPath} needs shared libraries of this machine, so the archive would not run elsewhere.\n` +
      '  Run the release with a Node.js from nodejs.org.',
  );

const work = await mkdtemp(join(tmpdir(), 'kubefault-release-'));
try {
  await mkdir(out, { recursive: true });
  const archive = archiveName(process.platform === 'win32' ? 'windows' : process.platform, process.arch);
  const folder = archive.replace('.tar.gz', '');
  const manifest = join(work, folder, 'package/package.json');
  await npm('pack', '--ignore-scripts', '--pack-destination', work);
  await mkdir(join(work, folder));
  await extract({ file: join(work, `kubefault-${version}.tgz`), cwd: join(work, folder) });
  const fields = { ...JSON.parse(await readFile(manifest, 'utf8')), repository };
  await writeFile(manifest, `${JSON.stringify(fields, undefined, 2)}\n`);

  await pack(`kubefault-${version}.tgz`, join(work, folder), 'package');
  await addRuntime(join(work, folder));
  await pack(archive, work, folder);
  await pack(`kubefault-chart-${version}.tgz`, join(packageRoot, 'pipelines/helm'), 'kubefault');
  await writeFile(join(out, `kubefault-${version}.cdx.json`), await sbom());

  // The folder can have the archives of other systems too.
  const checksums = new Map<string, string>();
  const add = async (file: string): Promise<unknown> =>
    checksums.set(
      file,
      createHash('sha256')
        .update(await readFile(join(out, file)))
        .digest('hex'),
    );
  for (const file of (await readdir(out)).toSorted())
    if (file.startsWith('kubefault-') && /\.(tgz|tar\.gz|json)$/.test(file) && file.includes(`-${version}`))
      await add(file);
  await writeFile(join(out, 'krew.yaml'), krewManifest(checksums, repository));
  await add('krew.yaml');
  await writeFile(join(out, 'checksums.txt'), [...checksums].map(([file, sum]) => `${sum}  ${file}\n`).join(''));

  for (const file of [...checksums.keys(), 'checksums.txt']) process.stdout.write(`${join(out, file)}\n`);
  if (!repository) process.stderr.write('The release has no address. Without --repository, krew needs --archive.\n');
} catch (error) {
  process.stderr.write(`The release in ${out} is incomplete: ${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
} finally {
  await rm(work, { recursive: true, force: true });
}
