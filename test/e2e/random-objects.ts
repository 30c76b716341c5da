import { type Field, fieldsOf, messageOf } from '../../src/decoding/protobuf-schema.ts';
import { type AnyResource, apiVersionOf, kindOf } from '../../src/resources/resource.ts';
import type { KubernetesObject } from '../healthy/kubernetes-object.ts';

/** An object with random values in about half of its fields. A real API server would refuse most of these objects. */
export function randomObject(resource: AnyResource, name: string, next: () => number): KubernetesObject {
  const { metadata, ...object } = randomMessage(messageOf(resource) ?? '', 0, next) as { metadata: object };
  return {
    ...object,
    kind: kindOf(resource),
    apiVersion: apiVersionOf(resource),
    metadata: { ...metadata, name, ...(resource.namespaced && { namespace: 'random' }) },
  } as KubernetesObject;
}

function randomMessage(message: string, depth: number, next: () => number): Readonly<Record<string, unknown>> {
  const members = fieldsOf(message).fields.flatMap(field => {
    // Metadata leads to every part of an object. Deep objects grow too large.
    const isWanted = field.name === 'metadata' || next() < 0.6 / (1 + depth / 4);
    if (!isWanted) return [];
    const value = randomField(field, depth, next);
    return field.name === '' ? Object.entries(value as object) : [[field.name, value] as const];
  });
  return Object.fromEntries(members);
}

function randomField({ shape, type }: Field, depth: number, next: () => number): unknown {
  const value = (): unknown => randomValue(type, depth + 1, next);
  if (shape === 'one') return value();
  const values = Array.from({ length: 1 + Math.floor(next() * 2) }, value);
  return shape === 'list' ? values : Object.fromEntries(values.map((item, i) => [`key-${i}`, item]));
}

const texts = ['', 'web', 'a "quoted" text', 'Grüße, 世界', 'line\nline', '0', 'x'.repeat(200)];

function randomValue(type: string, depth: number, next: () => number): unknown {
  const oneOf = <T>(all: readonly T[]): T => all[Math.floor(next() * all.length)] as T;
  const time = new Date(Date.UTC(2020, 0, 1) + Math.floor(next() * 1e11)).toISOString().slice(0, 19);
  switch (type) {
    case 'string':
      return oneOf(texts);
    case 'bool':
      return next() < 0.5;
    case 'int':
      return oneOf([0, 1, -1, 127, 128, 65_536, -2_147_483_648, 2_147_483_647]);
    case 'bytes':
      return Buffer.from(oneOf(texts)).toString('base64');
    case 'Time':
      return `${time}Z`;
    case 'MicroTime':
      return `${time}.${String(Math.floor(next() * 1e6)).padStart(6, '0')}Z`;
    case 'Quantity':
      return oneOf(['0', '100m', '1500Mi', '2', '1e3']);
    case 'IntOrString':
      return oneOf([0, 8080, 'http', '25%']);
    case 'FieldsV1':
      return oneOf([{ 'f:spec': { 'f:replicas': {} }, 'f:status': {} }, { 'f:data': { 'f:a,"b': {} } }]);
    case 'Json':
      return { spec: { replicas: 1, name: oneOf(texts) } };
    default: {
      const message = randomMessage(type, depth, next);
      const [only] = fieldsOf(type).fields;
      return only?.name === '' && only.shape === 'list' ? oneOf([['a'], ['a', 'b']]) : message;
    }
  }
}
