// Conditional requests: a response is reused only after GitHub confirms it with a 304.
// Source: GitHub docs, "Best practices for using the REST API", conditional requests.

interface Kept {
  readonly etag: string;
  readonly text: string;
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
    characters -= kept.get(url)?.text.length ?? 0;
    kept.delete(url);
  };

  const keep = (url: string, one: Kept): void => {
    forget(url);
    // One large tree or file must not push out everything that is polled.
    if (one.text.length > charactersMax / 16) return;
    kept.set(url, one);
    characters += one.text.length;
    for (const oldest of kept.keys()) {
      if (characters <= charactersMax) return;
      forget(oldest);
    }
  };

  return async (url, init) => {
    if (typeof url !== "string" || init?.method !== "GET") return await fetcher(url, init);
    const known = kept.get(url);
    const headers = new Headers(init.headers);
    if (known) headers.set("if-none-match", known.etag);
    const response = await fetcher(url, { ...init, headers: Object.fromEntries(headers) });
    if (known && response.status === 304) {
      keep(url, known);
      return replay(known, response);
    }
    const etag = response.headers.get("etag");
    const isJson = response.headers.get("content-type")?.includes("json") === true;
    if (response.status !== 200 || etag === null || !isJson) return response;
    const fresh = { etag, text: await response.text(), link: response.headers.get("link") };
    if (isWhole(fresh.text)) keep(url, fresh);
    return replay(fresh, response);
  };
}

/** The kept body under the newest headers, which carry the rate limit. */
function replay({ text, link }: Kept, response: Response): Response {
  const headers = new Headers(response.headers);
  headers.set("content-type", "application/json");
  if (link !== null && !headers.has("link")) headers.set("link", link);
  return new Response(text, { headers });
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
