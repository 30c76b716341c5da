import { messageOf } from '../src/decoding/protobuf-schema.ts';
import { type ApiServer, startApiServer } from '../test/e2e/api-server.ts';
import type { KubernetesObject } from '../test/healthy/kubernetes-object.ts';
import { clusterOf } from './cluster/cluster.ts';
import { recordedAt } from './cluster/time.ts';
import { ProtobufWriter } from './protobuf-writer.ts';
import { apiVersionIn, kinds } from './recorded-cluster.ts';
import type { BenchmarkServer } from './start-server.ts';

/** Lists that the API server fills itself, or that an add-on serves. */
const leftOut = ['/apis/apiregistration.k8s.io/v1/apiservices', '/apis/metrics.k8s.io/v1beta1/nodes'];

/** Milliseconds for which the Leases of Nodes count as renewed. */
const mostTime = 1_800_000;

/**
 * Starts a real API server with a cluster of that many Pods. Needs `etcd` and `kube-apiserver` in the folder that
 * KUBEBUILDER_ASSETS names.
 */
export async function startRealServer(
  pods: number,
  change: (object: KubernetesObject) => KubernetesObject = object => object,
): Promise<BenchmarkServer & Pick<ApiServer, 'admin'>> {
  const objects = [...clusterOf(pods)]
    .flatMap(lists => Object.entries(lists))
    .flatMap(([path, made]) =>
      leftOut.includes(path)
        ? []
        : made.map(object => change({ ...object, apiVersion: apiVersionIn(path), kind: kinds[path] ?? '' })),
    );
  const api = await startApiServer({ args: ['--watch-cache=true', '--service-cluster-ip-range=10.96.0.0/12'] });
  try {
    const shift = Date.now() + mostTime - recordedAt;
    let [bytes, podBytes] = [0, 0];
    await api.store(objects, (object): Buffer => {
      const json = withOtherTimes(JSON.stringify(object), shift);
      bytes += json.length;
      if (object.kind === 'Pod') podBytes += json.length;
      return encoded(JSON.parse(json));
    });
    const counts: Record<string, number> = {};
    for (const path of Object.keys(kinds)) {
      const page = await api.admin('GET', `${path}?limit=1`).catch(() => undefined);
      if (page) counts[path] = page.items.length + (page.metadata.remainingItemCount ?? 0);
    }
    return {
      kubeconfig: api.kubeconfig('admin'),
      counts,
      bytes,
      podBytes,
      requests: async () => undefined,
      stop: api.stop,
      admin: api.admin,
    };
  } catch (error) {
    await api.stop();
    throw error;
  }
}

/** Changes all times in a text by so many milliseconds. */
const withOtherTimes = (json: string, shift: number): string =>
  json.replace(/"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(\.\d+)?Z"/g, (_, time: string, fraction = '') => {
    const shifted = new Date(Date.parse(`${time}Z`) + shift).toISOString().slice(0, 19);
    return `"${shifted}${fraction}Z"`;
  });

const writer = new ProtobufWriter();

/** An object as the API server stores it: in protobuf, or in JSON if the kind has no protobuf. */
function encoded({ apiVersion, kind, ...object }: KubernetesObject): Buffer {
  const message = messageOf({ id: `${apiVersion}/${kind}` });
  if (message === undefined) return Buffer.from(JSON.stringify({ apiVersion, kind, ...object }));
  writer.part(2, () => writer.message(message, object));
  writer.typeMeta({ apiVersion, kind });
  return Buffer.concat([Buffer.from('k8s\0'), writer.take()]);
}
