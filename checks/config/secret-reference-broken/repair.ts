import { Pod, Secret } from 'kubefault/resources';
import {
  command,
  correctReferences,
  describe,
  ifSeen,
  input,
  isReady,
  keyedReferences,
  misspelt,
  type NameAndKey,
  patch,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

type Evidence = Pick<Reader<typeof Pod | typeof Secret>, 'list'>;

/** The Secrets of a namespace with their keys. Most runs may not read Secrets, but what a Ready Pod needs has existed. */
const existingIn = (namespace: string, { list }: Evidence): readonly NameAndKey[] =>
  ifSeen(() =>
    list(Secret, { namespace }).flatMap(({ metadata: { name }, data = {} }) => [
      { name },
      ...Object.keys(data).map(key => ({ name, key })),
    ]),
  ) ??
  list(Pod, { namespace })
    .filter(isReady)
    .flatMap(({ spec = {} }) => keyedReferences(spec, 'Secret').filter(({ optional }) => !optional));

/** An empty Secret would only hide the finding. So a person has to supply each value. */
export function repairOf(pod: Pod, wrong: NameAndKey, evidence: Evidence): Repair | undefined {
  const { namespace = '' } = pod.metadata;
  const references = keyedReferences(pod.spec ?? {}, 'Secret').filter(({ name }) => name === wrong.name);
  if (references.length === 0) return undefined;
  const existing = existingIn(namespace, evidence);
  const own = existing.filter(({ name }) => name === wrong.name);
  if (wrong.key !== undefined) {
    const keys = own.flatMap(({ key }) => key ?? []);
    const key = keys.includes(wrong.key) ? undefined : misspelt(wrong.key, keys);
    if (key !== undefined)
      return { ...correctReferences(pod, 'Secret', wrong, { ...wrong, key }), advice: `Key ${key} exists.` };
    const secret = { kind: 'Secret', namespace, name: wrong.name };
    return { look: describe(secret), fix: patch(secret, { stringData: { [wrong.key]: input('VALUE') } }) };
  }
  // If a Ready Pod has the same reference, the name is right and the Secret was deleted.
  const name =
    own.length > 0
      ? undefined
      : misspelt(
          wrong.name,
          existing.map(({ name }) => name),
        );
  if (name !== undefined)
    return { ...correctReferences(pod, 'Secret', wrong, { name }), advice: `Secret ${name} exists.` };
  const look = command`kubectl get secrets -n ${namespace}`;
  if (references.some(({ key }) => key === undefined)) return { look };
  const keys = [...new Set(references.map(({ key = '' }) => key))];
  const files = keys.map((key, i) => command`--from-file=${key}=${input(keys.length > 1 ? `FILE_${i + 1}` : 'FILE')}`);
  return { look, fix: command`kubectl create secret generic ${wrong.name} -n ${namespace} ${files}` };
}
