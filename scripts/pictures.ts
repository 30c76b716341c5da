/** `npm run pictures`: takes the picture of the HTML page. Needs chromium. `npm run generate` draws the other pictures. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { packageRoot } from '../src/package-root.ts';
import { example, printed } from './terminal-pictures.ts';

const folder = await mkdtemp(join(tmpdir(), 'kubefault-pictures-'));
try {
  const page = join(folder, 'report.html');
  await writeFile(page, await printed(['run', '-A', ...example, '-o', 'html']));
  await promisify(execFile)('chromium', [
    '--headless',
    // The sandbox does not start as root. The page is the report of the example.
    '--no-sandbox',
    '--disable-background-networking',
    '--hide-scrollbars',
    `--user-data-dir=${folder}/profile`,
    '--window-size=1100,900',
    `--screenshot=${join(packageRoot, 'docs/pictures/html.png')}`,
    page,
  ]);
} finally {
  await rm(folder, { recursive: true, force: true });
}
