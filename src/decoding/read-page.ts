/** A page of a list, as the API server sent it. */
export interface Page {
  readonly kind?: unknown;
  readonly metadata?: {
    readonly continue?: string;
    readonly resourceVersion?: string;
    readonly remainingItemCount?: number;
  };
  /**
   * The text from the first item to the end of the page, not parsed yet. If the page is not written as API servers
   * write it, the parsed items.
   */
  readonly items?: unknown;
  readonly isProtobuf?: true;
}

const opening = '"items":[';

/**
 * Parses a page up to its first item. `ListReader` parses the items later, one by one. This saves memory.
 *
 * @throws SyntaxError
 */
export function readPage(json: Buffer): Page | null {
  const startOfItems = json.indexOf(opening);
  const head = parseHead(json.toString('utf8', 0, Math.max(startOfItems, 0)));
  // The text behind the items is not parsed here. So `kind` and `metadata` have to be before the items.
  if (head?.kind && head.metadata) return { ...head, items: json.subarray(startOfItems + opening.length) };
  return JSON.parse(json.toString('utf8'));
}

/** Parses the text before the items. Undefined if the text is not the beginning of a page. */
function parseHead(text: string): Page | undefined {
  try {
    return JSON.parse(`${text}"items":[]}`);
  } catch {
    return undefined;
  }
}
