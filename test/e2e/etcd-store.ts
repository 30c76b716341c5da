import { request } from 'undici';
import type { KubernetesObject } from '../healthy/kubernetes-object.ts';

/** Where the API server keeps resources that are not stored below their plural. */
const folders: Readonly<Record<string, string>> = {
  APIService: 'apiregistration.k8s.io/apiservices',
  Endpoints: 'services/endpoints',
  Ingress: 'ingress',
  Node: 'minions',
  ReplicationController: 'controllers',
  Service: 'services/specs',
};

/** Operations that etcd takes in one transaction. */
const batch = 50;

/** Returns an object as the API server stores it. The API server reads JSON and protobuf. */
export type Encode = (object: KubernetesObject) => Buffer;

/**
 * Writes objects into the etcd of an API server as they are, with their own uids, times and status. Each call replaces what
 * the last call wrote.
 */
export function etcdStore(url: string): (objects: readonly KubernetesObject[], encode?: Encode) => Promise<void> {
  let stored: readonly string[] = [];
  const transact = async (operations: readonly object[]): Promise<void> => {
    for (let i = 0; i < operations.length; i += batch) {
      const { statusCode, body } = await request(`${url}/v3/kv/txn`, {
        method: 'POST',
        body: JSON.stringify({ success: operations.slice(i, i + batch) }),
      });
      const text = await body.text();
      if (statusCode !== 200) throw new Error(`etcd answered ${statusCode}: ${text.slice(0, 300)}`);
    }
  };
  return async (objects, encode = object => Buffer.from(JSON.stringify(object))) => {
    const keys = new Set(objects.map(keyOf));
    await transact(stored.filter(key => !keys.has(key)).map(key => ({ requestDeleteRange: { key: base64(key) } })));
    for (let i = 0; i < objects.length; i += batch)
      await transact(
        objects.slice(i, i + batch).map(object => ({
          requestPut: { key: base64(keyOf(object)), value: encode(object).toString('base64') },
        })),
      );
    stored = [...keys];
  };
}

function keyOf({ apiVersion, kind, metadata }: KubernetesObject): string {
  const group = apiVersion.split('/').slice(0, -1).join('');
  const plural = `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`;
  // Groups of Kubernetes have no dot, or end in k8s.io. All others are custom resources.
  const isCustom = group.includes('.') && !group.endsWith('.k8s.io');
  const folder = folders[kind] ?? (isCustom ? `${group}/${plural}` : plural);
  return ['/registry', folder, metadata.namespace, metadata.name].filter(Boolean).join('/');
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');
