import type { AnyObject } from '../evidence/table.ts';
import { type AnyResource, apiVersionOf, kindOf } from '../resources/resource.ts';
import { freeze, type Pool, tidy, validated } from './decode.ts';
import { hiddenPathsOf } from './hiding.ts';
import { afterValue, scalarOf } from './json-text.ts';
import { fieldNamesAt } from './managed-fields.ts';
import { ObjectRules } from './object-rules.ts';
import { maxPositions, type PageBytes, Part, type PartPlace, type PartShape } from './part.ts';

type Json = { [field: string]: unknown };

const [quote, colon, comma, openObject, closeObject, openList, closeList, firstOfNull] = Buffer.from('":,{}[]n');

/** Thrown for an object that only the plain decoder can read: `decode`. */
class NeedsPlainDecoder extends Error {
  override readonly name = 'NeedsPlainDecoder';
}

/** The most levels of an object. `decode` reads or refuses deeper objects. */
const deepest = 100;
/** With more fields, people choose the names, and each name would take memory for nothing. */
const maxFields = 300;

/** A field at one path of all objects of a list, or an item of a list there. */
class JsonPart extends Part {
  /** `"nodeName":` */
  readonly key: Buffer;
  /** The fields of the value by their names, if the value is an object. */
  readonly fields = new Map<string, JsonPart>();
  /** The fields of the last object, in its order. */
  readonly order: JsonPart[] = [];
  readonly #items: JsonPart[] = [];
  #asList: JsonPart | undefined = undefined;
  readonly #shape: PartShape;
  readonly #around: PartPlace;

  constructor(name: string, shape: PartShape, around: PartPlace) {
    super(name, shape, around);
    this.#shape = shape;
    this.#around = around;
    this.key = Buffer.from(`${JSON.stringify(name)}:`);
  }

  /** Is the value a managed field? Checks see a part of it. */
  get isManagedField(): boolean {
    return this.place.path === 'metadata.managedFields[]';
  }

  /** The same path with other rules, for a value that is a list. */
  get asList(): JsonPart {
    if (this.#shape === 'item') return this;
    this.#asList ??= new JsonPart(this.name, 'list', this.#around);
    return this.#asList;
  }

  item(position: number): JsonPart {
    const index = Math.min(position, maxPositions);
    this.#items[index] ??= new JsonPart(this.name, 'item', this.placeOfItems);
    return this.#items[index] as JsonPart;
  }

  field(name: string): JsonPart {
    let field = this.fields.get(name);
    if (!field) {
      if (this.fields.size >= maxFields || name === '__proto__') throw new NeedsPlainDecoder();
      field = new JsonPart(name, 'one', this.place);
      this.fields.set(name, field);
    }
    return field;
  }
}

/**
 * Decodes the objects of a list in JSON, as `decode` does. Parts that are equal to those of the object before are decoded
 * once. Works for JSON as API servers write it: without spaces.
 */
export class JsonDecoder {
  readonly #resource: AnyResource;
  readonly #rules: ObjectRules;
  readonly #root: JsonPart;
  #page: PageBytes = { number: 0, bytes: Buffer.alloc(0) };
  /** The offset of the next byte to read. */
  #at = 0;
  /** How many objects and lists are around the next byte. */
  #depth = 0;

  constructor(resource: AnyResource, keeps: ReadonlySet<string>, pool: Pool | undefined) {
    this.#resource = resource;
    this.#rules = new ObjectRules(resource, keeps, pool);
    this.#root = new JsonPart('', 'item', { path: '', redaction: 'by-key', hidden: hiddenPathsOf(resource) });
  }

  /** Begins with another page. */
  open(bytes: Buffer): void {
    this.#page = { number: this.#page.number + 1, bytes };
  }

  /**
   * Decodes the object that begins at `start`. `end` is the offset behind the object. Undefined: the object is unusual, and
   * `decode` can read it.
   *
   * @throws Malformed
   */
  decode(start: number): { readonly object: AnyObject; readonly end: number } | undefined {
    this.#at = start;
    this.#depth = 0;
    try {
      return this.#decode();
    } catch (error) {
      if (error instanceof NeedsPlainDecoder || error instanceof SyntaxError) return undefined;
      throw error;
    }
  }

  #decode(): { readonly object: AnyObject; readonly end: number } {
    const resource = this.#resource;
    if (resource.describe || resource.only || this.#page.bytes[this.#at] !== openObject) throw new NeedsPlainDecoder();
    const object = this.#object(this.#root);
    validated(resource, object);
    if (this.#rules.nameInKeeps(object['metadata']) !== '') throw new NeedsPlainDecoder();
    object['kind'] = kindOf(resource);
    object['apiVersion'] = apiVersionOf(resource);
    return { object: Object.freeze(object) as unknown as AnyObject, end: this.#at };
  }

  /** Reads a value, unless its bytes are those of the last value at this path. */
  #value(field: JsonPart): unknown {
    const { bytes } = this.#page;
    const start = this.#at;
    const part = bytes[start] === openList ? field.asList : field;
    const end = start + part.lengthIn(this.#page);
    if (end > start && isEndOfValue(bytes[end]) && part.isAt(this.#page, start)) {
      this.#at = end;
      return part.value;
    }
    if (++this.#depth > deepest) throw new NeedsPlainDecoder();
    const value = this.#newValue(part);
    this.#depth--;
    return part.keep(part.isCommon ? this.#rules.shared(value) : value, this.#page, start, this.#at);
  }

  #newValue(part: JsonPart): unknown {
    const { bytes } = this.#page;
    const first = bytes[this.#at];
    // Nothing reads a hidden value, except for the addresses in a variable.
    const isUnseen = part.hides && !part.isNamed && first !== firstOfNull;
    if (isUnseen) return this.#skip() > 0;
    if (part.place.path === 'metadata.managedFields[].fieldsV1' && first !== firstOfNull) return this.#fieldNames();
    if (first === openObject) {
      if (part.isMap) return this.#rules.map(part, this.#parsed() as Json);
      return Object.freeze(part.isManagedField ? this.#managedField(part) : this.#object(part));
    }
    if (first === openList) {
      if (part.areArguments) return freeze(tidy(this.#parsed(), 0, part.name, part.place.redaction) as Json);
      return Object.freeze(this.#list(part));
    }
    const start = this.#at;
    const value = scalarOf(bytes, start, this.#skip());
    return typeof value === 'string' ? this.#rules.safeText(part, value) : value;
  }

  #fieldNames(): readonly string[] {
    if (this.#page.bytes[this.#at] !== openObject) throw new NeedsPlainDecoder();
    const { names, end } = fieldNamesAt(this.#page.bytes, this.#at);
    this.#at = end;
    return names;
  }

  /** Goes behind a value. Returns the offset there. */
  #skip(): number {
    this.#at = afterValue(this.#page.bytes, this.#at);
    return this.#at;
  }

  #parsed(): unknown {
    const start = this.#at;
    return JSON.parse(this.#page.bytes.toString('utf8', start, this.#skip()));
  }

  #object(part: JsonPart): Json {
    const { bytes } = this.#page;
    const object: Json = {};
    /** Fields whose redaction depends on a name beside them, which can come later. */
    const named: JsonPart[] = [];
    this.#at++;
    if (bytes[this.#at] === closeObject) {
      this.#at++;
      return object;
    }
    for (let i = 0; ; i++) {
      const field = this.#field(part, i);
      const value = this.#value(field);
      // Null means the same as an absent field.
      if (value !== null) {
        if (field.isNamed) named.push(field);
        if (field.isNamed) object[field.name] = value;
        else this.#rules.setField(object, field, value);
      }
      const next = bytes[this.#at++];
      if (next === closeObject) break;
      if (next !== comma) throw new NeedsPlainDecoder();
    }
    for (const field of named) this.#rules.setField(object, field, object[field.name]);
    return object;
  }

  /** Reads the name of the field number `i`. Most objects have the fields of the object before, in the same order. */
  #field(part: JsonPart, i: number): JsonPart {
    const { bytes } = this.#page;
    const start = this.#at;
    const expected = part.order[i];
    if (expected && startsWith(bytes, start, expected.key)) {
      this.#at += expected.key.length;
      return expected;
    }
    if (bytes[start] !== quote) throw new NeedsPlainDecoder();
    const name = String(scalarOf(bytes, start, this.#skip()));
    if (bytes[this.#at++] !== colon) throw new NeedsPlainDecoder();
    const field = part.field(name);
    part.order[i] = field;
    return field;
  }

  #list(part: JsonPart): readonly unknown[] {
    const { bytes } = this.#page;
    const items: unknown[] = [];
    if (bytes[++this.#at] === closeList) {
      this.#at++;
      return items;
    }
    for (;;) {
      const item = part.item(items.length);
      const isOfOtherForm = item.isManagedField && bytes[this.#at] !== openObject;
      if (item.hides || isOfOtherForm) throw new NeedsPlainDecoder();
      const value = this.#value(item);
      if (value !== null) items.push(value);
      const next = bytes[this.#at++];
      // A list that has grown has room for 17 items. The copy has only the room that it needs.
      if (next === closeList) return items.slice();
      if (next !== comma) throw new NeedsPlainDecoder();
    }
  }

  /** Reads a managed field. Of its fields, checks see only the names at the first level. */
  #managedField(part: JsonPart): Json {
    const { manager, operation, subresource, time, owns, fieldsV1 = noNames } = this.#object(part);
    // A recording of kubefault has `owns` in place of `fieldsV1`.
    if (owns !== undefined) throw new NeedsPlainDecoder();
    const field = { manager, operation, subresource, time, owns: fieldsV1 };
    return Object.fromEntries(Object.entries(field).filter(([, value]) => value !== undefined));
  }
}

const noNames: readonly string[] = Object.freeze([]);

const isEndOfValue = (byte: number | undefined): boolean =>
  byte === comma || byte === closeObject || byte === closeList;

function startsWith(bytes: Buffer, start: number, text: Buffer): boolean {
  for (let i = 0; i < text.length; i++) if (bytes[start + i] !== text[i]) return false;
  return true;
}
