import { type HiddenPath, joinPath } from './hiding.ts';
import { common, maps, type Redaction, redactionBelow } from './member-rules.ts';

/** Where values are in an object, and the rules that follow from that. */
export interface PartPlace {
  /** `spec.containers[].env[]` */
  readonly path: string;
  readonly redaction: Redaction;
  /** The hidden values from here on. Their paths begin here. */
  readonly hidden: readonly HiddenPath[];
}

/** The bytes of a page. The number tells pages apart. */
export interface PageBytes {
  readonly number: number;
  readonly bytes: Buffer;
}

/** An item of a list is compared with the item at the same position of the last list, up to this position. */
export const maxPositions = 16;

/** The shape of a part: a list, an item of a list, or anything else. */
export type PartShape = 'one' | 'list' | 'item';

/**
 * A field at one path of all objects of a list, such as `spec.nodeName`, or an item of a list there. Keeps the last value
 * that was decoded there, with the position of its bytes.
 */
export class Part {
  /** The name of the field. An item has the name of its list. */
  readonly name: string;
  readonly place: PartPlace;
  /** How to redact the value if it is a text. */
  readonly redaction: Redaction;
  /** Why checks do not see the value. Undefined: checks see the value. */
  readonly hides: HiddenPath['reason'] | undefined;
  /** True if people choose the keys. Such an object has no prototype. */
  readonly isMap: boolean;
  /** True if thousands of objects can have an equal value, not only neighbours. */
  readonly isCommon: boolean;
  /** True if the name beside the value decides how the text is redacted: `{ name: 'DB_PASSWORD', value: 'x' }`. */
  readonly isNamed: boolean;
  /** True if the redaction of a text depends on the texts before it. */
  readonly areArguments: boolean;
  /** The last text in which no credential was found. */
  cleanText: string | undefined = undefined;
  /** The last value, and where its bytes are. */
  value: unknown = undefined;
  protected page = -1;
  protected start = 0;
  protected end = 0;

  constructor(name: string, shape: PartShape, around: PartPlace) {
    const isList = shape === 'list';
    this.name = name;
    this.redaction = around.redaction;
    this.place = shape === 'item' ? around : below(around, name, isList);
    this.hides = this.place.hidden.find(({ path }) => path.length === 0)?.reason;
    this.isMap = shape === 'one' && maps.has(name);
    // `fieldNamesAt` shares the names in `owns`.
    this.isCommon = shape !== 'item' && name !== 'owns' && common.has(name);
    this.isNamed = shape === 'one' && name === 'value' && around.redaction !== 'none';
    this.areArguments = isList && (name === 'args' || name === 'command') && this.place.redaction !== 'none';
  }

  /** Keeps a value for the next objects of the page. Returns the value. */
  keep(value: unknown, page: PageBytes, start: number, end: number): unknown {
    this.value = value;
    this.page = page.number;
    this.start = start;
    this.end = end;
    return value;
  }

  /** The length of the last value in bytes. -1: this page had no value here so far. */
  lengthIn({ number }: PageBytes): number {
    return this.page === number ? this.end - this.start : -1;
  }

  /** Do the bytes from `start` on begin with those of the last value? */
  isAt({ bytes }: PageBytes, start: number): boolean {
    const first = this.start;
    const length = this.end - first;
    // A call of `compare` takes as long as comparing a hundred bytes one by one.
    if (length > 100) return bytes.compare(bytes, first, this.end, start, start + length) === 0;
    for (let i = 0; i < length; i++) if (bytes[start + i] !== bytes[first + i]) return false;
    return true;
  }

  get placeOfItems(): PartPlace {
    const { path, redaction, hidden } = this.place;
    return { path: `${path}[]`, redaction: this.areArguments ? 'none' : redaction, hidden: hiddenBelow(hidden, '[]') };
  }
}

function below(around: PartPlace, name: string, isList: boolean): PartPlace {
  // The fields of a protobuf field without a name belong to the object around the field.
  if (name === '') return around;
  return {
    path: joinPath(around.path, name),
    redaction: redactionBelow(name, maps.has(name) && !isList, around.redaction),
    hidden: hiddenBelow(around.hidden, name),
  };
}

/** The hidden paths below a field, or below the items of a list (`[]`). */
const hiddenBelow = (hidden: readonly HiddenPath[], step: string): readonly HiddenPath[] =>
  hidden.flatMap(({ path, reason }) => (path[0] === step || path[0] === '*' ? [{ path: path.slice(1), reason }] : []));
