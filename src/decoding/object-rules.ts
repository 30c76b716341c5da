import { type AnyResource, kindOf, type Metadata } from '../resources/index.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import { freeze, type Pool, shared, tidy } from './decode.ts';
import { type HiddenPath, hideField, joinPath } from './hiding.ts';
import { emptyMap, safeText } from './member-rules.ts';
import type { Part } from './part.ts';

type Json = { [field: string]: unknown };

/** Applies the rules of `decode` to the parts of objects, one by one. */
export class ObjectRules {
  /** The name of the current object, if checks may read one of its hidden values. */
  owner = '';
  readonly #resource: AnyResource;
  readonly #keeps: ReadonlySet<string>;
  /** Objects with a hidden value that checks may read: `ConfigMap kube-system/coredns`. */
  readonly #objectsInKeeps: ReadonlySet<string>;
  readonly #pool: Pool | undefined;

  constructor(resource: AnyResource, keeps: ReadonlySet<string>, pool: Pool | undefined) {
    this.#resource = resource;
    this.#keeps = keeps;
    this.#pool = pool;
    // An entry of `keeps` is `ConfigMap kube-system/coredns data.Corefile`. The first two words name the object.
    this.#objectsInKeeps = new Set([...keeps].map(value => value.split(' ', 2).join(' ')));
  }

  /** May checks read a hidden value of the object with this metadata? Returns the name of the object, or `''`. */
  nameInKeeps(metadata: unknown): string {
    if (this.#objectsInKeeps.size === 0) return '';
    const name = formatRef(toRef({ kind: kindOf(this.#resource), metadata: metadata as Metadata }));
    return this.#objectsInKeeps.has(name) ? name : '';
  }

  /** Removes credentials from a text. */
  safeText(part: Part, text: string): string {
    if (part.redaction === 'none' || part.isNamed || text === part.cleanText) return text;
    const safe = safeText({}, part.name, text, part.redaction);
    if (safe === text) part.cleanText = text;
    return safe;
  }

  /** Sets a field of an object, after all fields before it. */
  setField(object: Json, part: Part, value: unknown): void {
    const { name, hides } = part;
    object[name] = part.isNamed && typeof value === 'string' ? safeText(object, name, value, part.redaction) : value;
    if (hides) this.#hide(object, name, part.place.path, hides);
  }

  /** Returns an object with keys that people chose, such as labels, as checks see it. */
  map(part: Part, raw: Json): object {
    const { path, hidden, redaction } = part.place;
    const tidied = tidy(raw, 0, part.name, redaction) as Json;
    const map: Json = part.isMap ? Object.assign(emptyMap(), tidied) : tidied;
    for (const value of Object.values(map)) if (typeof value === 'object' && value !== null) freeze(value as Json);
    for (const { path: steps, reason } of hidden)
      for (const key of steps[0] === '*' ? Object.keys(map) : steps.slice(0, 1))
        if (Object.hasOwn(map, key)) this.#hide(map, key, joinPath(path, key), reason);
    return Object.freeze(map);
  }

  /** Returns the equal part that other objects have already, if there is one. */
  shared(value: unknown): unknown {
    const canBeShared = this.#pool && typeof value === 'object' && value !== null;
    return canBeShared ? shared(value as Json, this.#pool as Pool) : value;
  }

  #hide(object: Json, key: string, path: string, reason: HiddenPath['reason']): void {
    const how = { resource: this.#resource, reason, owner: this.owner, keeps: this.#keeps };
    hideField(how, object, key, object[key], path);
  }
}
