import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { type Command, Option } from 'commander';
import { findConfig } from '../../config/find-config.ts';
import { failure, reasonOf } from '../../errors.ts';
import { packageRoot } from '../../package-root.ts';
import { archiveName, downloadAddress, repository, version } from '../../version.ts';

interface CiSystem {
  /** Files of a repository that uses the system. */
  readonly signs: readonly string[];
  /** The files to write, each with its template below `pipelines`. */
  readonly files: Readonly<Record<string, string>>;
  readonly steps: readonly string[];
}

const ciSystems: Readonly<Record<string, CiSystem>> = {
  gitlab: {
    signs: ['.gitlab-ci.yml'],
    files: { '.gitlab/kubefault.yml': 'init/gitlab-job.yml', '.gitlab-ci.yml': 'init/gitlab-include.yml' },
    steps: [
      'Store a kubeconfig with this role in the variable KUBECONFIG_OF_STAGING, of type File.',
      'If .gitlab-ci.yml was kept, add to its include: { local: .gitlab/kubefault.yml }',
    ],
  },
  tekton: {
    signs: ['.tekton'],
    files: { '.tekton/kubefault.yaml': 'tekton/task.yaml' },
    steps: ['Build the image, and name the image in the Task: kubefault path pipelines/README.md'],
  },
  'argo-cd': {
    signs: [],
    files: { 'kubefault-hook.yaml': 'argo-cd/post-sync-hook.yaml' },
    steps: ['Build the image, and name the image and the namespace in the hook: kubefault path pipelines/README.md'],
  },
  shell: {
    signs: ['Jenkinsfile', 'azure-pipelines.yml', 'bitbucket-pipelines.yml', '.circleci', '.buildkite'],
    files: { 'kubefault-gate.sh': 'init/gate.sh' },
    steps: ['Add a step that runs sh kubefault-gate.sh, with a kubeconfig with this role in KUBECONFIG.'],
  },
  // Repositories of other systems often have this folder too, so GitHub comes last.
  github: {
    signs: ['.github'],
    files: { '.github/workflows/kubefault.yaml': 'init/github.yaml' },
    steps: ['Store a kubeconfig with this role in the secret KUBECONFIG_OF_STAGING.'],
  },
};

export function define(command: Command): void {
  const names = Object.keys(ciSystems).toSorted();
  command
    .addOption(
      new Option('--ci <system>', 'the CI system (default: by the files in this folder)').choices([...names, 'none']),
    )
    .action(async ({ ci }: { readonly ci?: string }) => {
      const system = ci ? ciSystems[ci] : Object.values(ciSystems).find(({ signs }) => signs.some(existsSync));
      // A new configuration would hide the configuration of a folder above.
      const config = relative('.', findConfig('.') ?? 'kubefault.config.yaml');
      const files = { [config]: 'init/kubefault.config.yaml', ...system?.files };
      const values = await templateValues();
      const lines: string[] = [];
      let needsArchive = false;
      for (const [path, template] of Object.entries(files)) {
        const text = await readFile(join(packageRoot, 'pipelines', template), 'utf8');
        const filled = text.replace(/%(\w+)%/g, (all, name: string) => values[name] ?? all);
        needsArchive ||= filled.includes(missingArchive);
        lines.push((await writeNew(path, filled)) ? `Wrote ${path}` : `Kept ${path}, which already existed`);
      }
      const steps = [
        'Try the gate: kubefault run',
        'Print the role that the gate needs: kubefault rbac',
        ...(system?.steps ?? (ci ? [] : [`No CI system was found. For a job: kubefault init --ci ${names.join('|')}`])),
        ...(needsArchive
          ? [
              `Put ${linuxArchive} where the job can download the file. Store its URL in the variable ${archiveVariable}.`,
            ]
          : []),
      ];
      lines.push('Next:', ...steps.map((step, i) => `  ${i + 1}. ${step}`));
      process.stdout.write(`${lines.join('\n')}\n`);
    });
}

const linuxArchive = archiveName('linux', 'x64');
/** Variables that begin with KUBEFAULT_ are flags. */
const archiveVariable = 'ARCHIVE_OF_KUBEFAULT';
const missingArchive = `${archiveVariable}:?expected the URL of ${linuxArchive}`;

/** How a job gets kubefault: with the packages of the project, or else as the archive of this release. */
async function templateValues(): Promise<Readonly<Record<string, string>>> {
  const isDependency = /"kubefault"\s*:/.test(await readFile('package.json', 'utf8').catch(() => ''));
  if (isDependency) return { version, install: 'npm ci', program: 'node_modules/.bin/kubefault' };
  const address = repository ? `${archiveVariable}:-${downloadAddress(repository, linuxArchive)}` : missingArchive;
  const install = `mkdir -p .kubefault && curl -fsSL "\${${address}}" | tar -xz -C .kubefault --strip-components=1`;
  return { version, install, program: '.kubefault/kubefault' };
}

/** Returns false if the file exists. */
async function writeNew(path: string, text: string): Promise<boolean> {
  if (existsSync(path)) return false;
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text, { flag: 'wx' });
    return true;
  } catch (error) {
    throw failure('ERR_INIT', { path, reason: reasonOf(error) });
  }
}
