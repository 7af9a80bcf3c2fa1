// A fetch for the forge's small responses. Flows send very many requests, and Node's own fetch
// spends more on the web streams of one than the forge does on its answer.
import { Agent } from "undici";
import { nock } from "../../nock.ts";

const agent = new Agent();

/** A response whose body is in memory, and becomes a stream only for those who ask for one. */
function whole(bytes: Buffer, url: string, init: ResponseInit): Response {
  let isRead = false;
  const read = (): Buffer => {
    if (isRead) throw new TypeError("Body is unusable: Body has already been read");
    isRead = true;
    return bytes;
  };
  let stream: Response["body"] | undefined;
  return Object.defineProperties(new Response(null, init), {
    url: { value: url },
    body: { get: () => (stream ??= new Response(new Uint8Array(read())).body) },
    clone: { value: () => whole(bytes, url, init) },
    text: { value: async () => read().toString() },
    json: { value: async () => JSON.parse(read().toString()) },
    bytes: { value: async () => new Uint8Array(read()) },
    arrayBuffer: { value: async () => new Uint8Array(read()).buffer },
  });
}

/** These lead to another origin, and what `fetch` sends there is part of what tests prove. */
const download = /\/(?:logs$|tarball\/)/;

/** Leaves to `fetch` whatever is not a plain request, and everything while nock is on. */
export const quickFetch: typeof fetch = async (input, init = {}) => {
  const { method = "GET", body = null, signal = null, redirect } = init;
  const isPlain = typeof input === "string" && (body === null || typeof body === "string");
  if (!isPlain || redirect || download.test(input) || nock.isActive()) return fetch(input, init);
  const { origin, pathname, search, href } = new URL(input);
  const sent = { "user-agent": "node", ...Object.fromEntries(new Headers(init.headers)) };
  const request = { origin, path: pathname + search, method, headers: sent, body, signal };
  const fail = (cause: unknown): never => {
    signal?.throwIfAborted();
    throw new TypeError("fetch failed", { cause });
  };
  const response = await agent.request(request).catch(fail);
  const bytes = Buffer.from(await response.body.arrayBuffer().catch(fail));
  const { location } = response.headers;
  if ([301, 307].includes(response.statusCode) && typeof location === "string") {
    return Object.defineProperty(await fetch(location, init), "redirected", { value: true });
  }
  const headers = Object.entries(response.headers).map(([key, value]): [string, string] => [
    key,
    String(value),
  ]);
  const { statusCode: status, statusText } = response;
  return whole(bytes, href, { status, statusText, headers });
};
