import { maxPositions, Part, type PartPlace, type PartShape } from './part.ts';
import { type Field, fieldsOf } from './protobuf-schema.ts';
import { RecentValues } from './recent-values.ts';

/** The fields of a message at one path. */
export interface ProtobufMembers {
  /** All members, in the order of JSON. */
  readonly all: readonly ProtobufPart[];
  readonly byNumber: readonly (ProtobufPart | 'left-out' | undefined)[];
  readonly PlainObject: new () => { [member: string]: unknown };
}

/**
 * Returns a constructor of plain objects. V8 learns how large the objects of a constructor become, and gives them no more
 * memory than that.
 */
function createConstructor(): ProtobufMembers['PlainObject'] {
  const PlainObject = function (this: object): void {} as unknown as ProtobufMembers['PlainObject'];
  Object.defineProperty(PlainObject, 'prototype', { value: Object.prototype });
  return PlainObject;
}

/** A field of a message at one path of an object. */
export class ProtobufPart extends Part {
  readonly type: string;
  readonly shape: Field['shape'];
  /** True if JSON always has the member. */
  readonly isAlwaysThere: boolean;
  /** True if JSON leaves out an empty value. */
  readonly isLeftOutIfEmpty: boolean;
  /** The value in the current object. Undefined: the field was not sent. */
  sent: unknown = undefined;
  readonly #field: Field;
  #members: ProtobufMembers | undefined = undefined;
  #recent: RecentValues | undefined = undefined;
  readonly #items: ProtobufPart[] = [];

  constructor(field: Field, shape: PartShape, around: PartPlace) {
    super(field.name, shape, around);
    this.#field = field;
    this.type = field.type;
    this.isAlwaysThere = field.presence === 'always';
    this.isLeftOutIfEmpty = field.presence === 'if-set' && shape !== 'item';
    this.shape = field.shape;
  }

  get recent(): RecentValues {
    this.#recent ??= new RecentValues();
    return this.#recent;
  }

  /** The members of the value, which is a message. */
  get members(): ProtobufMembers {
    this.#members ??= membersOf(this.type, this.place);
    return this.#members;
  }

  /** The item at a position of the value, which is a list. */
  item(position: number): ProtobufPart {
    const index = Math.min(position, maxPositions);
    this.#items[index] ??= this.#createItem();
    return this.#items[index] as ProtobufPart;
  }

  #createItem(): ProtobufPart {
    // The texts of a map are redacted later, by their keys.
    const place = this.shape === 'map' ? { ...this.placeOfItems, redaction: 'none' as const } : this.placeOfItems;
    return new ProtobufPart(this.#field, 'item', place);
  }
}

/** The members that checks see of a managed field. */
const membersOfManagedField: readonly Field[] = [
  { number: 1, name: 'manager', shape: 'one', type: 'string', presence: 'if-set' },
  { number: 2, name: 'operation', shape: 'one', type: 'string', presence: 'if-set' },
  { number: 8, name: 'subresource', shape: 'one', type: 'string', presence: 'if-set' },
  { number: 4, name: 'time', shape: 'one', type: 'Time', presence: 'if-set' },
  { number: 7, name: 'owns', shape: 'one', type: 'names of FieldsV1', presence: 'always' },
];

export function membersOf(message: string, place: PartPlace): ProtobufMembers {
  const { fields } = fieldsOf(message);
  const seen = place.path === 'metadata.managedFields[]' ? membersOfManagedField : fields;
  const all = seen.map(field => new ProtobufPart(field, field.shape === 'list' ? 'list' : 'one', place));
  const byNumber: (ProtobufPart | 'left-out')[] = [];
  for (const { number } of fields) byNumber[number] = 'left-out';
  for (const [i, { number }] of seen.entries()) byNumber[number] = all[i] as ProtobufPart;
  return { all, byNumber, PlainObject: createConstructor() };
}
