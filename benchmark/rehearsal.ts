/** `npm run benchmark:rehearsal -- 15000`: rehearsals against a run. See README.md beside this file. */
import { join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';
import { measure } from './measure.ts';
import { startServer } from './start-server.ts';

const runs = 5;
const server = await startServer(Number(process.argv[2] ?? 15_000), undefined);

/** Milliseconds, and the report. */
async function timed(...args: readonly string[]): Promise<{ readonly wall: number; readonly report: any }> {
  const common = ['--no-config', '--kubeconfig', server.kubeconfig, '--settle', '0s', '-q', '-o', 'json'];
  const { code, stdout, stderr, wall } = await measure(join(packageRoot, 'dist/src/cli/main.js'), [...args, ...common]);
  if (code !== 0 && code !== 1)
    throw new Error(`${args.join(' ')} ended with ${code}: ${stderr}${stdout.slice(0, 2000)}`);
  return { wall, report: JSON.parse(stdout) };
}

try {
  // The server has no certificate and no metrics.
  const run = ['run', '--profile', 'all', '--skip', 'access/api-server-cert-*'];
  const upgrade = ['rehearse', 'upgrade', '1.35', '--deny', 'metrics'];
  const { nodes } = (await timed(...upgrade)).report.rehearsal;
  for (const rehearsal of [['rehearse', 'drain', nodes.at(-2)], upgrade]) {
    const ratios: number[] = [];
    let moves = 0;
    for (let i = 0; i < runs; i++) {
      const [ofRun, ofRehearsal] = [await timed(...run), await timed(...rehearsal)];
      ratios.push(ofRehearsal.wall / ofRun.wall);
      moves = ofRehearsal.report.rehearsal.moves.length;
    }
    const median = ratios.toSorted((a, b) => a - b)[Math.floor(runs / 2)]?.toFixed(2);
    process.stdout.write(`${rehearsal[1]}: ${moves} Pods move, ${median} times a run\n`);
  }
} finally {
  await server.stop();
}
