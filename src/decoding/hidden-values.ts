import { GapError, observeGaps } from '../evidence/gap-error.ts';

/**
 * The key that marks a hidden value in a recording: `{ "$hidden": "masked" }`. Every reader of the recording keeps such
 * a value hidden. This includes later versions, which may hide other values by themselves.
 */
const mark = '$hidden';
/** Matches a key of the cluster that looks like the mark. A recording has one more `$` in such a key: `$$hidden`. */
const likeMark = /^\$+hidden$/;
const likeMarkInRecording = /^\$\$+hidden$/;

/** Stands for a value that a recording hides. */
export class Hidden {
  readonly reason: 'masked' | 'dropped';
  constructor(reason: 'masked' | 'dropped') {
    this.reason = reason;
  }
}

/** Writes a decoded object as JSON for a recording. A hidden value becomes a mark, unless `keeps` names the value. */
export function toRecordedJson(object: unknown, keeps: ReadonlySet<string>): string {
  return observeGaps({ touched: () => {}, keeps }, () => JSON.stringify(withMarks(object)));
}

function withMarks(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Array.from({ length: value.length }, (_, i) => fieldWithMarks(value, i));
  return Object.fromEntries(
    Object.keys(value).map(key => [likeMark.test(key) ? `$${key}` : key, fieldWithMarks(value, key)]),
  );
}

/** A field of an object or list. If the field is hidden, reading it throws, and the result is a mark. */
function fieldWithMarks(parent: object, key: string | number): unknown {
  try {
    return withMarks((parent as Record<string | number, unknown>)[key]);
  } catch (error) {
    if (!(error instanceof GapError)) throw error;
    return { [mark]: error.gap.reason };
  }
}

/** Parses the text that `toRecordedJson` has written. Each mark becomes a `Hidden`. */
export const fromRecordedJson = (text: string): unknown =>
  JSON.parse(text, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    const reason = (value as Record<string, unknown>)[mark];
    if (reason === 'masked' || reason === 'dropped') return new Hidden(reason);
    if (!Object.keys(value).some(key => likeMarkInRecording.test(key))) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, field]) => [likeMarkInRecording.test(key) ? key.slice(1) : key, field]),
    );
  });
