import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runKubefault } from '../../run-kubefault.ts';
import { type ApiServer, startApiServer } from '../api-server.ts';
import { neverReady, priorityClasses, type RandomCluster, randomCluster } from './random-cluster.ts';

export interface Comparison {
  readonly seed: number;
  /** The findings of the rehearsal that block. */
  readonly predicted: readonly string[];
  /** What the real drain has broken. */
  readonly happened: readonly string[];
}

/**
 * The drains are over if no Pod has changed for this long. The scheduler tries an unschedulable Pod again after 30
 * seconds at the latest, and kubectl repeats an eviction after 5 seconds.
 */
const quietAfterDrain = 36_000;
const quietAfterSetup = 5_000;

/** Builds these clusters on one real control plane, rehearses a drain in each, and then drains with kubectl. */
export async function compareDrains(seeds: readonly number[]): Promise<readonly Comparison[]> {
  const api = await startApiServer({ args: ['--disable-admission-plugins=', '--watch-cache=true'] });
  const drains: ChildProcess[] = [];
  try {
    const options = ['--leader-elect=false', '--secure-port=0', '--kube-api-qps=500', '--kube-api-burst=500'];
    api.component('kube-scheduler', [...options, '--pod-max-in-unschedulable-pods-duration=1s']);
    // The Nodes send no heartbeats. The node controller still has to taint a cordoned Node.
    api.component('kube-controller-manager', [...options, '--node-monitor-grace-period=1h']);
    const clusters = seeds.map(randomCluster);
    for (const [name, value] of Object.entries(priorityClasses))
      await api.admin('POST', '/apis/scheduling.k8s.io/v1/priorityclasses', { metadata: { name }, value });
    for (const cluster of clusters) await create(api, cluster);
    await actAsKubelets(api, quietAfterSetup);
    for (const [method, path, body] of clusters.flatMap(({ later }) => later)) await api.admin(method, path, body);
    const before = await actAsKubelets(api, quietAfterSetup);

    const kubeconfig = api.kubeconfig('admin');
    const predictions: (readonly string[])[] = [];
    for (const { drained } of clusters) predictions.push(await rehearse(kubeconfig, drained));
    const kubectl = join(process.env['KUBEBUILDER_ASSETS'] ?? '', 'kubectl');
    for (const { drained } of clusters)
      drains.push(spawn(kubectl, ['--kubeconfig', kubeconfig, 'drain', ...drained], { stdio: 'ignore' }));
    const after = await actAsKubelets(api, quietAfterDrain);
    return clusters.map(({ name }, i) => ({
      seed: seeds[i] as number,
      predicted: predictions[i] ?? [],
      happened: [...(drains[i]?.exitCode === 0 ? [] : ['the drain did not finish']), ...shortages(name, before, after)],
    }));
  } finally {
    for (const drain of drains) drain.kill('SIGKILL');
    await api.stop();
  }
}

async function create(api: ApiServer, { name, nodes, objects }: RandomCluster): Promise<void> {
  await api.admin('POST', '/api/v1/namespaces', { metadata: { name } });
  for (const { metadata, spec, status } of nodes) {
    const conditions = [{ type: 'Ready', status: 'True' }];
    await api.admin('POST', '/api/v1/nodes', {
      metadata,
      status: { ...status, capacity: status.allocatable, conditions },
    });
    // Admission taints every new Node as not ready.
    await api.admin('PATCH', `/api/v1/nodes/${metadata.name}`, { spec });
  }
  for (const [method, path, body] of objects) await api.admin(method, path, body);
}

async function rehearse(kubeconfig: string, nodes: readonly string[]): Promise<readonly string[]> {
  const args = ['rehearse', 'drain', ...nodes, '--kubeconfig', kubeconfig, '--no-config', '-q', '-o', 'json'];
  const { exit, stdout, stderr } = await runKubefault(args);
  if (exit !== 0 && exit !== 1) throw new Error(`the rehearsal of ${nodes} ended with ${exit}: ${stderr}${stdout}`);
  return JSON.parse(stdout)
    .checks.flatMap(({ findings }: any) => findings)
    .filter(({ severity }: any) => severity === 'high')
    .map(({ on, text }: any) => `${on.kind} ${on.name} ${text}`);
}

const isReady = ({ metadata, status }: any): boolean =>
  !metadata.deletionTimestamp &&
  status.conditions?.some(({ type, status }: any) => type === 'Ready' && status === 'True');

/** Starts and stops Pods until none has changed for `quiet` milliseconds. Returns the Pods. */
async function actAsKubelets(api: ApiServer, quiet: number): Promise<readonly any[]> {
  for (let [state, changed] = ['', Date.now()]; ; await sleep(500)) {
    const asked = Date.now();
    const { items: pods } = await api.admin('GET', '/api/v1/pods');
    const { items: configMaps } = await api.admin('GET', '/api/v1/configmaps');
    const now = pods.map(({ metadata, spec, status }: any) => [
      metadata.uid,
      metadata.deletionTimestamp,
      spec.nodeName,
      status.phase,
    ]);
    if (String(now) !== state) [state, changed] = [String(now), Date.now()];
    else if (asked - changed > quiet) return pods;
    // The Pod may be gone by now.
    await Promise.all(pods.map((pod: any) => actOn(api, pod, configMaps).catch(() => {})));
  }
}

async function actOn(api: ApiServer, { metadata, spec, status }: any, configMaps: readonly any[]): Promise<void> {
  const { deletionTimestamp, labels, name, namespace, uid } = metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  const write = (phase: string, ready: string): Promise<unknown> =>
    api.admin('PATCH', `${path}/status`, {
      metadata: { uid },
      status: { phase, conditions: [{ type: 'Ready', status: ready }] },
    });
  if (deletionTimestamp) {
    await write('Failed', 'False');
    await api.admin('DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid } });
    return;
  }
  const needed = spec.containers[0].envFrom?.[0].configMapRef.name;
  const canStart =
    !needed || configMaps.some(other => other.metadata.namespace === namespace && other.metadata.name === needed);
  if (spec.nodeName && status.phase === 'Pending' && canStart)
    await write('Running', labels[neverReady] ? 'False' : 'True');
}

/** The workloads of a cluster that have fewer Ready Pods than before. */
function shortages(namespace: string, before: readonly any[], after: readonly any[]): readonly string[] {
  const readyIn = (pods: readonly any[]): readonly string[] =>
    pods.filter(pod => pod.metadata.namespace === namespace && isReady(pod)).map(({ metadata }) => metadata.labels.app);
  const count = (pods: readonly any[], app: string): number => readyIn(pods).filter(other => other === app).length;
  return [...new Set(readyIn(before))]
    .filter(app => count(after, app) < count(before, app))
    .map(app => `${app} has ${count(after, app)} of ${count(before, app)} Ready Pods`);
}
