import { join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';
import { assertHealthy } from './assert-healthy.ts';
import { differences, expectedRequests, listed } from './expected-requests.ts';
import { type Measured, measure } from './measure.ts';
import { type MeasuredK8sgpt, measureK8sgpt } from './measure-k8sgpt.ts';
import { type BenchmarkServer, startServer } from './start-server.ts';

export interface CompareOptions {
  readonly pods: number;
  /** A real API server, or a server that only sends what it has recorded. Default: `recorded`. */
  readonly server?: 'real' | 'recorded';
  /** Pairs of a floor and a run. */
  readonly runs: number;
  /** Objects of a page whatever the run asks for. Default: what it asks for. */
  readonly pageSize?: number;
  /** Told what is going on, a line at a time. */
  readonly progress?: (line: string) => void;
}

/** What one cluster has shown. */
export interface Comparison {
  readonly pods: number;
  readonly objects: number;
  /** Of all lists as they are sent. */
  readonly bytes: number;
  /** Of the list of Pods. */
  readonly podBytes: number;
  readonly pairs: readonly Pair[];
  /** Of one run, as its server counted them. Undefined: the server does not count requests. */
  readonly requests: number | undefined;
  readonly requestsExpected: number;
  /** Where they differ, one line each. */
  readonly differences: readonly string[];
}

/** Programs that were measured one after the other. */
export interface Pair {
  readonly floor: Measured;
  readonly run: Measured;
  /** Only the first pair has k8sgpt, because k8sgpt can take minutes. Undefined also if k8sgpt is not on the PATH. */
  readonly k8sgpt: MeasuredK8sgpt | undefined;
}

const cli = join(packageRoot, 'dist/src/cli/main.js');
const floor = join(import.meta.dirname, 'floor.js');

/**
 * Measures a whole run against the floor, one after the other and as often as it is told to, so that both have the same
 * share of whatever else the machine does.
 *
 * @throws Error where a run was not what it should be.
 */
export async function compare({
  pods,
  runs,
  pageSize,
  server: kind = 'recorded',
  progress = () => {},
}: CompareOptions): Promise<Comparison> {
  progress(`makes a cluster of ${pods} Pods`);
  const isReal = kind === 'real';
  const server: BenchmarkServer = isReal
    ? await (await import('./real-server.ts')).startRealServer(pods)
    : await startServer(pods, pageSize);
  try {
    const args = [
      'run',
      '--no-config',
      '--kubeconfig',
      server.kubeconfig,
      '--profile',
      'all',
      ...(isReal ? forRealServer : forRecordedServer),
      '--settle',
      '0s',
      '-q',
      '-o',
      'json',
    ];
    const expected = expectedRequests(server.counts);
    const objects = Object.values(server.counts).reduce((sum, count) => sum + count, 0);
    const pairs: Pair[] = [];
    let seen: Readonly<Record<string, number>> | undefined;
    // The first of each warms up what the file system keeps, and does not count.
    for (let i = 0; i <= runs; i++) {
      const least = await measure(floor, [server.kubeconfig, ...listed(server.counts)]);
      assertWhole(least, objects);
      await server.requests();
      const run = await measure(cli, args);
      seen = await server.requests();
      assertHealthy(run);
      const k8sgpt = isReal && i === 1 ? await measureK8sgpt(server.kubeconfig) : undefined;
      const ofK8sgpt = k8sgpt ? `; k8sgpt: ${(k8sgpt.wall / least.wall).toFixed(2)} times the wall time` : '';
      progress(
        `${i === 0 ? 'warm-up' : `${i} of ${runs}`}: ${(run.wall / least.wall).toFixed(2)} times the wall time, ${(run.cpu / least.cpu).toFixed(2)} times the CPU time, ${run.rss.toFixed(0)} MiB${ofK8sgpt}`,
      );
      if (i > 0) pairs.push({ floor: least, run, k8sgpt });
    }
    const { bytes, podBytes } = server;
    const sum = (of: Readonly<Record<string, number>>): number => Object.values(of).reduce((a, b) => a + b, 0);
    return {
      pods,
      objects,
      bytes,
      podBytes,
      pairs,
      requests: seen && sum(seen),
      requestsExpected: sum(expected),
      differences: seen ? differences(expected, seen) : [],
    };
  } finally {
    await server.stop();
  }
}

/** The recorded server has no certificate. */
const forRecordedServer = ['--skip', 'access/api-server-cert-*'];

/** No kubelet answers for a log. Nobody serves metrics, and the addresses of the API servers are made up. */
export const forRealServer = [
  '--deny',
  'logs',
  '--skip',
  'access/api-server-cert-*',
  '--skip',
  'capacity/metrics-api-unavailable',
  '--skip',
  'control-plane/kubernetes-service-endpoints-stale',
];

/** The floor has seen all objects too, or it is none. */
function assertWhole({ code, stdout, stderr }: Measured, objects: number): void {
  const seen = code === 0 ? (JSON.parse(stdout) as { objects: number }).objects : undefined;
  // A real API server can have added Events since.
  if (seen === undefined || seen < objects)
    throw new Error(`the floor has read ${seen ?? 'nothing'}, expected ${objects} objects: ${stderr}`);
}
