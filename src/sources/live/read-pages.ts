import { setImmediate } from 'node:timers/promises';
import { isProtobuf, readProtobufPage } from '../../decoding/protobuf-page.ts';
import { type Page, readPage } from '../../decoding/read-page.ts';
import type { Interval } from '../../evidence/interval.ts';
import { Malformed } from '../../resources/malformed.ts';
import { type AnyResource, kindOf } from '../../resources/resource.ts';
import type { ApiClient, JsonResponse } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';
import { AnswerMemory } from './read-body.ts';

/** The most pages of one list. A list of a million objects has fewer pages. */
const maxPages = 2_000;

/** An API server writes protobuf in half of the time. Some proxies only pass on JSON. */
const protobufOrJson = 'application/vnd.kubernetes.protobuf, application/json';

export interface ListToRead {
  readonly resource: AnyResource;
  readonly path: string;
  /** False: the answers have to be JSON. */
  readonly canBeProtobuf: boolean;
  /** How many objects the API server sends at once. */
  readonly pageSize: number;
}

class PageRequests {
  readonly #client: ApiClient;
  readonly #list: ListToRead;
  #limit: number;

  constructor(client: ApiClient, list: ListToRead) {
    this.#client = client;
    this.#list = list;
    this.#limit = list.pageSize;
  }

  /** Requests a page. If the page is too large, requests fewer objects from then on. */
  async send(token: string, memory: AnswerMemory): Promise<JsonResponse> {
    const accept = this.#list.canBeProtobuf ? protobufOrJson : undefined;
    for (;;) {
      const query = new URLSearchParams({ limit: String(this.#limit), ...(token && { continue: token }) });
      try {
        return await this.#client.getJson(`${this.#list.path}?${query}`, readAnyPage, { accept, memory });
      } catch (error) {
        const isPageTooLarge = error instanceof ApiFailure && error.reason === 'too-large';
        if (!isPageTooLarge || this.#limit === 1) throw error;
        this.#limit = Math.ceil(this.#limit / 8);
      }
    }
  }
}

/**
 * Reads all pages of a list. The API server prepares the next page while `onPage` decodes a page.
 *
 * @returns when the API server answered the first page, and its resourceVersion. All pages show the cluster at this time.
 * @throws ApiFailure; Malformed
 */
export async function readPages(
  client: ApiClient,
  list: ListToRead,
  onPage: (page: Page) => void,
): Promise<{ readonly at: Interval; readonly resourceVersion: string | undefined }> {
  const requests = new PageRequests(client, list);
  const usedTokens = new Set<string>();
  let resourceVersion: string | undefined;
  let firstAt: Interval | undefined;
  // Two pages are in memory at a time.
  let [memory, otherMemory] = [new AnswerMemory(), new AnswerMemory()];
  let answer = requests.send('', memory);
  for (;;) {
    const response = await answer;
    const page = pageIn(response.json, list.resource);
    const { metadata } = page;
    if (resourceVersion !== undefined && metadata?.resourceVersion !== resourceVersion)
      throw new ApiFailure('expired', 'the pages have different resourceVersions', { status: 410 });
    resourceVersion = metadata?.resourceVersion;
    firstAt ??= response.at;
    // Each page has a token, with which the next page is asked for. The last page has none.
    const token = metadata?.continue ?? '';
    const isRepeated = usedTokens.has(token);
    const hasNext = token !== '' && !isRepeated && usedTokens.add(token).size < maxPages;
    if (hasNext) {
      [memory, otherMemory] = [otherMemory, memory];
      answer = requests.send(token, memory);
      // An error of this request is thrown in the next round.
      answer.catch(() => {});
      // Lets the request leave before the page is decoded. undici uses a connection again after one round of the event loop.
      await setImmediate();
      await setImmediate();
    }
    onPage(page);
    if (hasNext) continue;
    const remaining = metadata?.remainingItemCount ?? 0;
    if (isRepeated) throw new Malformed('the server gave the same continue token twice');
    if (token) throw new ApiFailure('too-large', `the list has more than ${maxPages} pages`);
    if (remaining > 0)
      throw new ApiFailure('truncated', `the server has ${remaining} more items, but sent no continue token`);
    memory.free();
    otherMemory.free();
    return { at: firstAt, resourceVersion };
  }
}

const readAnyPage = (answer: Buffer): Page | null => (isProtobuf(answer) ? readProtobufPage(answer) : readPage(answer));

/**
 * Returns an answer as a page of a list.
 *
 * @throws Malformed if the answer is something else, or a list of another resource
 */
function pageIn(json: unknown, resource: AnyResource): Page {
  const page = (json ?? {}) as Page;
  const { kind, items } = page;
  if (kind !== `${kindOf(resource)}List`)
    throw new Malformed(`expected a ${kindOf(resource)}List, found ${JSON.stringify(kind) ?? 'nothing'}`);
  // The items of most pages are text that is not parsed yet. An empty list can be null.
  const isList = Array.isArray(items) || Buffer.isBuffer(items);
  if (!isList && items !== null) throw new Malformed('items is not an array');
  return page;
}
