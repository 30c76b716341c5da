import type { AnyObject } from '../evidence/table.ts';
import { redactArguments } from '../redaction/redact-arguments.ts';
import { Malformed } from '../resources/malformed.ts';
import { type AnyResource, apiVersionOf, kindOf } from '../resources/resource.ts';
import { freeze, type Pool, tidy, validated } from './decode.ts';
import { hiddenPathsOf } from './hiding.ts';
import { fieldNamesAt } from './managed-fields.ts';
import { emptyMap } from './member-rules.ts';
import { ObjectRules } from './object-rules.ts';
import type { PageBytes } from './part.ts';
import { membersOf, type ProtobufMembers, type ProtobufPart } from './protobuf-part.ts';
import { ProtobufReader } from './protobuf-reader.ts';
import { messageOf } from './protobuf-schema.ts';

type Json = { [member: string]: unknown };

/** Thrown for a field that `protobuf-messages.ts` does not have. A newer server sends such fields. JSON has them too. */
export class UnknownField extends Error {
  override readonly name = 'UnknownField';
}

/** Decodes the objects of a list in protobuf. Parts that are equal to those of the object before are decoded once. */
export class ProtobufDecoder {
  readonly #resource: AnyResource;
  readonly #rules: ObjectRules;
  readonly #members: ProtobufMembers;
  #page: PageBytes = { number: 0, bytes: Buffer.alloc(0) };
  #reader = new ProtobufReader(this.#page.bytes);

  constructor(resource: AnyResource, keeps: ReadonlySet<string>, pool: Pool | undefined) {
    this.#resource = resource;
    this.#rules = new ObjectRules(resource, keeps, pool);
    const place = { path: '', redaction: 'by-key', hidden: hiddenPathsOf(resource) } as const;
    this.#members = membersOf(messageOf(resource) ?? '', place);
  }

  /** Begins with another page. */
  open(bytes: Buffer): void {
    this.#page = { number: this.#page.number + 1, bytes };
    this.#reader = new ProtobufReader(bytes);
  }

  /**
   * Decodes the object between two offsets of the page.
   *
   * @throws Malformed; UnknownField
   */
  decode(start: number, end: number): AnyObject {
    const resource = this.#resource;
    this.#rules.owner = '';
    this.#reader.at = start;
    const object = this.#message(this.#members, end);
    object['kind'] = kindOf(resource);
    object['apiVersion'] = apiVersionOf(resource);
    validated(resource, object);
    return Object.freeze(object) as unknown as AnyObject;
  }

  /** Reads the fields of a message up to `end`. */
  #message(members: ProtobufMembers, end: number): Json {
    const { all, byNumber } = members;
    const reader = this.#reader;
    while (reader.at < end) {
      const tag = reader.varint();
      const part = byNumber[tag >>> 3];
      if (!part) throw new UnknownField('an object has a field that this version of kubefault does not know');
      if (part === 'left-out') reader.skip(tag);
      else if (part.shape === 'one') part.sent = this.#value(part, tag);
      else if (part.sent === undefined) part.sent = this.#repeated(part, tag, end);
      else throw new UnknownField('the items of a list are not consecutive');
      // The metadata come first.
      if (members === this.#members && part === all[0]) this.#rules.owner = this.#rules.nameInKeeps(part.sent);
    }
    if (reader.at > end) throw new Malformed('invalid protobuf: a field extends beyond the object');
    const object = new members.PlainObject();
    for (const part of all) {
      const isSent = part.sent !== undefined;
      if (!isSent && !part.isAlwaysThere) continue;
      const value = isSent ? part.sent : emptyValue(part.type);
      part.sent = undefined;
      const isEmpty = value === '' || value === 0 || value === false;
      if (value === undefined || (isEmpty && part.isLeftOutIfEmpty)) continue;
      // A field without a name stands for its own fields.
      if (part.name === '') Object.assign(object, value);
      else this.#rules.setField(object, part, value);
    }
    return object;
  }

  /** Reads a value, unless its bytes are those of the last value at this path. */
  #value(part: ProtobufPart, tag: number): unknown {
    const reader = this.#reader;
    if ((tag & 7) === 0) return part.type === 'bool' ? reader.varint() !== 0 : reader.int();
    const end = reader.end();
    const start = reader.at;
    if (this.#isLast(part, start, end)) {
      reader.at = end;
      return part.value;
    }
    const value = this.#newValue(part, end);
    reader.at = end;
    return this.#keep(part, value, start, end);
  }

  #isLast(part: ProtobufPart, start: number, end: number): boolean {
    return part.lengthIn(this.#page) === end - start && this.#rules.owner === '' && part.isAt(this.#page, start);
  }

  #keep(part: ProtobufPart, value: unknown, start: number, end: number): unknown {
    const shared = part.isCommon ? this.#rules.shared(value) : value;
    return this.#rules.owner === '' ? part.keep(shared, this.#page, start, end) : shared;
  }

  #newValue(part: ProtobufPart, end: number): unknown {
    const reader = this.#reader;
    // Nothing reads a hidden value, except for the addresses in a variable.
    if (part.hides && !part.isNamed && this.#rules.owner === '')
      return reader.at < end || (!part.isLeftOutIfEmpty && part.type !== 'Json') || undefined;
    switch (part.type) {
      case 'string':
        return this.#rules.safeText(part, reader.text(end));
      case 'bytes':
        return this.#rules.safeText(part, reader.bytes.toString('base64', reader.at, end));
      case 'Time':
        return reader.time(end, false);
      case 'MicroTime':
        return reader.time(end, true);
      case 'Quantity':
        return this.#rules.safeText(part, reader.onlyText(end) ?? '0');
      case 'IntOrString': {
        const [, kind = 0, number = 0, text = ''] = reader.smallMessage(end);
        return kind === 0 ? number : this.#rules.safeText(part, String(text));
      }
      case 'Json':
      case 'FieldsV1': {
        const [, json = 'null'] = reader.smallMessage(end);
        const value = tidy(JSON.parse(String(json)), 0, part.name, part.place.redaction);
        return value === null ? undefined : freeze(value as Json);
      }
      case 'names of FieldsV1': {
        const [, json] = reader.smallMessage(end);
        return Buffer.isBuffer(json) ? fieldNamesAt(json, 0).names : emptyValue(part.type);
      }
      default: {
        const start = reader.at;
        const known = this.#rules.owner === '' ? part.recent.find(this.#page, start, end) : undefined;
        if (known !== undefined) return known;
        const value = this.#newMessage(part, end);
        if (this.#rules.owner === '') part.recent.keep(value, this.#page, start, end);
        return value;
      }
    }
  }

  #newMessage(part: ProtobufPart, end: number): object {
    const message = this.#message(part.members, end);
    const [only] = part.members.all;
    // A message with a single list stands for the list.
    if (only?.name === '' && only.shape === 'list') return Object.freeze(Object.values(message));
    return Object.freeze(part.isMap ? Object.assign(emptyMap(), message) : message);
  }

  /**
   * Reads a list or a map. Its items follow each other, and each begins with the same tag. `end` is the offset behind the
   * message around the items.
   */
  #repeated(part: ProtobufPart, tag: number, end: number): unknown {
    const reader = this.#reader;
    const start = reader.at;
    const endOfItems = reader.endOfItems(tag, end);
    if (this.#isLast(part, start, endOfItems)) {
      reader.at = endOfItems;
      return part.value;
    }
    const isUnseen = part.hides !== undefined && this.#rules.owner === '';
    const value = isUnseen || (part.shape === 'map' ? this.#map(part, endOfItems) : this.#list(part, tag, endOfItems));
    reader.at = endOfItems;
    return this.#keep(part, value, start, endOfItems);
  }

  #list(part: ProtobufPart, tag: number, end: number): readonly unknown[] {
    const reader = this.#reader;
    const items: unknown[] = [];
    while (reader.at < end) {
      if (items.length > 0) reader.varint();
      items.push(this.#value(part.item(items.length), tag));
    }
    // A list that has grown has room for 17 items. The copy has only the room that it needs.
    return Object.freeze(part.areArguments ? redactArguments(items) : items.slice());
  }

  /** Reads a map. Each entry is a message with the key as field 1, and the value as field 2. */
  #map(part: ProtobufPart, end: number): object {
    const reader = this.#reader;
    const map: Json = {};
    for (let isFirst = true; reader.at < end; isFirst = false) {
      if (!isFirst) reader.varint();
      const endOfEntry = reader.end();
      let key = '';
      let value = emptyValue(part.type);
      while (reader.at < endOfEntry)
        if (reader.varint() >>> 3 === 1) key = reader.text(reader.end());
        else {
          const endOfValue = reader.end();
          value = this.#newValue(part.item(0), endOfValue);
          reader.at = endOfValue;
        }
      if (Array.isArray(value)) value = [...value];
      // Assigning to `__proto__` would set no member.
      if (key === '__proto__')
        Object.defineProperty(map, key, { value, enumerable: true, configurable: true, writable: true });
      else map[key] = value;
    }
    return this.#rules.map(part, map);
  }
}

const emptyValues: Readonly<Record<string, unknown>> = {
  string: '',
  int: 0,
  bool: false,
  FieldsV1: undefined,
  'names of FieldsV1': Object.freeze([]),
  bytes: undefined,
  Time: undefined,
  MicroTime: undefined,
  Quantity: undefined,
  IntOrString: undefined,
  Json: undefined,
};

const emptyMessage = Object.freeze({});

/** The value that JSON has for a field that was not sent. */
const emptyValue = (type: string): unknown => (Object.hasOwn(emptyValues, type) ? emptyValues[type] : emptyMessage);
