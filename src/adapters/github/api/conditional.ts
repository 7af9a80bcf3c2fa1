// Conditional requests: a response is reused only after GitHub confirms it with a 304.
// Source: GitHub docs, "Best practices for using the REST API", conditional requests.
import { deflateRawSync, inflateRawSync } from "node:zlib";

interface Kept {
  readonly etag: string;
  /** In Latin-1, since a small Buffer holds a larger one. */
  readonly deflated: string;
  readonly characters: number;
  readonly link: string | null;
}

/**
 * Sends `If-None-Match` with each GET whose JSON response is still in memory, and turns a 304,
 * which the primary rate limit does not count, into that response.
 * @param charactersMax the size of all kept responses; the least recently used go first.
 */
export function conditional(fetcher: typeof fetch, charactersMax = 16_000_000): typeof fetch {
  const kept = new Map<string, Kept>();
  let characters = 0;

  const forget = (url: string): void => {
    characters -= kept.get(url)?.characters ?? 0;
    kept.delete(url);
  };

  const keep = (url: string, one: Kept): void => {
    forget(url);
    // One large tree or file must not push out everything that is polled.
    if (one.characters > charactersMax / 16) return;
    kept.set(url, one);
    characters += one.characters;
    for (const oldest of kept.keys()) {
      if (characters <= charactersMax) return;
      forget(oldest);
    }
  };

  return async (url, init) => {
    if (typeof url !== "string" || init?.method !== "GET") return await fetcher(url, init);
    const headers = new Headers(init.headers);
    // Rendered HTML has signed addresses, which expire.
    if (headers.get("accept")?.includes(".full")) return await fetcher(url, init);
    const known = kept.get(url);
    if (known) headers.set("if-none-match", known.etag);
    const response = await fetcher(url, { ...init, headers: Object.fromEntries(headers) });
    if (known && response.status === 304) {
      keep(url, known);
      return replay(inflateRawSync(Buffer.from(known.deflated, "latin1")), known.link, response);
    }
    const etag = response.headers.get("etag");
    const isJson = response.headers.get("content-type")?.includes("json") === true;
    if (response.status !== 200 || etag === null || !isJson) return response;
    const [text, link] = [await response.text(), response.headers.get("link")];
    if (isWhole(text)) {
      const deflated = deflateRawSync(text, { level: 1 }).toString("latin1");
      keep(url, { etag, link, deflated, characters: text.length });
    }
    return replay(text, link, response);
  };
}

/** The kept body under the newest headers, which carry the rate limit. */
function replay(body: string | Buffer, link: string | null, response: Response): Response {
  const headers = new Headers(response.headers);
  headers.set("content-type", "application/json");
  if (link !== null && !headers.has("link")) headers.set("link", link);
  return new Response(body, { headers });
}

/** A truncated body under a valid ETag would otherwise be confirmed for ever. */
function isWhole(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
