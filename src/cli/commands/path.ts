import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { failure } from '../../errors.ts';
import { packageRoot } from '../../package-root.ts';

export function define(command: Command): void {
  command
    .argument('[file]', 'such as pipelines/kubernetes or docs (default: the folder of kubefault)')
    .action((file = '') => {
      const path = join(packageRoot, file);
      if (!existsSync(path))
        throw failure('ERR_USAGE', {
          detail: `${packageRoot} has no file "${file}". Expected a path such as pipelines/kubernetes`,
          command: 'path',
        });
      process.stdout.write(`${path}\n`);
    });
}
