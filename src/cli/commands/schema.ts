import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Argument, type Command } from 'commander';
import { configSchema } from '../../config/config-schema.ts';
import { packageRoot } from '../../package-root.ts';
import { type BundleFlags, bundleOptions, loadBundle } from '../load-bundle.ts';

/** The files with the schemas that do not depend on plugins. */
const files: Readonly<Record<string, string>> = {
  report: 'src/results/report.schema.json',
  reports: 'src/results/reports.schema.json',
  waivers: 'src/waivers/waivers.schema.json',
  baseline: 'src/baseline/baseline.schema.json',
};

export function define(command: Command): void {
  bundleOptions(command)
    .addArgument(new Argument('<name>', 'the type of file').choices(['config', ...Object.keys(files)]))
    .action(async (name: string, flags: BundleFlags) => {
      process.stdout.write(
        name === 'config' ? await configSchemaText(flags) : readFileSync(join(packageRoot, files[name] ?? ''), 'utf8'),
      );
    });
}

/** The schema of the configuration, with the options of all checks. */
async function configSchemaText(flags: BundleFlags): Promise<string> {
  const { registered } = await loadBundle(flags);
  const checks = Object.fromEntries(registered.map(({ id, check }) => [id, check]));
  return `${JSON.stringify(configSchema(checks), undefined, 2)}\n`;
}
