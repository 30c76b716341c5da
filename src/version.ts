import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from './package-root.ts';

const manifest = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as {
  readonly version: string;
  readonly repository?: string;
};

export const version: string = manifest.version;

/** The web address of the project. Undefined: the release was made without an address. */
export const repository: string | undefined = manifest.repository;

/** The file with this version and a Node.js for one system. Both arguments are names of Node.js: `linux`, `x64`. */
export const archiveName = (os: string, arch: string): string => `kubefault-${version}-${os}-${arch}.tar.gz`;

/** The address of a file of this release, as GitHub and Gitea serve it. */
export const downloadAddress = (project: string, file: string): string =>
  `${project}/releases/download/v${version}/${file}`;

/** Matches a version of kubefault. */
export const versionPattern = /^\d+\.\d+\.\d+$/;

/** Is version `a` of kubefault later than version `b`? */
export const isLater = (a: string, b: string): boolean => a.localeCompare(b, 'en', { numeric: true }) > 0;
