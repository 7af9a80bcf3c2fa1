// Relays one request to a registry. Each redirect is checked like a new request.
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import type { Dispatcher } from "undici";
import { isPackageFile, type Downloads } from "./downloads.ts";
import { resolve, type Route } from "./registries.ts";

/** `blocked` by the proxy, `denied` by the registry, or an `outage` that a retry may get past. */
export type Problem =
  | { readonly kind: "blocked" }
  | { readonly kind: "denied" | "untrusted" | "outage"; readonly detail: string };

interface Relay {
  readonly routes: readonly Route[];
  readonly dispatcher: Dispatcher;
  readonly downloads: Downloads | undefined;
  /** Null: the request succeeded, which settles an earlier problem. */
  readonly record: (url: URL, problem: Problem | null) => void;
}

const redirectsMax = 5;
const requestHeaders = /^(?:accept(?:-encoding)?|user-agent|range|if-[a-z-]+)$/u;
const responseHeaders =
  /^(?:content-(?:type|length|encoding|range)|accept-ranges|etag|last-modified|cache-control)$/u;

const only = (headers: IncomingHttpHeaders, names: RegExp) =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => names.test(name)));

export function answer(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { "content-type": "text/plain" }).end(`Quorum's proxy: ${text}\n`);
}

/** Never rejects: a failure is answered and recorded. */
export async function relay(
  context: Relay,
  url: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  try {
    await follow(context, url, request, response);
  } catch (error) {
    const detail = error instanceof Error && "code" in error ? String(error.code) : "no response";
    // The client hung up.
    if (response.destroyed && !response.errored) return;
    const kind = /CERT|SIGNATURE/u.test(detail) ? "untrusted" : "outage";
    context.record(url, { kind, detail });
    // Package managers retry a 502 for minutes, which does not help on a machine that is offline.
    const isOffline = /^(?:ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ENETUNREACH)$/u.test(detail);
    if (response.headersSent) response.destroy();
    else answer(response, isOffline || kind === "untrusted" ? 424 : 502, detail);
  }
}

async function follow(
  { routes, dispatcher, record, downloads }: Relay,
  asked: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { method } = request;
  if (method !== "GET" && method !== "HEAD") return answer(response, 405, "only GET and HEAD");
  const name = downloads ? downloadName(routes, asked, request) : null;
  const file = name === null ? null : await downloads?.find(name);
  if (file) {
    const headers = {
      "content-type": "application/octet-stream",
      "content-length": (await file.stat()).size,
    };
    return pipeline(file.createReadStream(), response.writeHead(200, headers));
  }
  const closed = new AbortController();
  response.once("close", () => closed.abort());
  let url = asked;
  for (let redirects = 0; redirects <= redirectsMax; redirects += 1) {
    const allowed = resolve(routes, url);
    if (allowed === null) {
      // The path of a redirect may be signed.
      record(redirects === 0 ? url : new URL("/", url), { kind: "blocked" });
      return answer(response, 403, "not an allowed registry");
    }
    const { route, target } = allowed;
    const { authorization } = route;
    const { statusCode, headers, body } = await dispatcher.request({
      origin: target.origin,
      path: target.pathname + target.search,
      method,
      headers: {
        ...only(request.headers, requestHeaders),
        ...(name !== null && { "accept-encoding": "identity" }),
        ...(authorization && { authorization }),
      },
      signal: closed.signal,
    });
    record(asked, problemOf(statusCode));
    if (statusCode < 300 || statusCode === 304) {
      const isKept = name !== null && statusCode === 200 && isCheckable(headers);
      const passed = isKept && downloads ? downloads.keep(name, body) : body;
      return pipeline(passed, response.writeHead(statusCode, only(headers, responseHeaders)));
    }
    // An error page may repeat the request's credentials.
    await body.dump();
    const { location } = headers;
    if (statusCode >= 400 || typeof location !== "string") {
      return answer(response, statusCode, `the registry answered ${statusCode}`);
    }
    url = new URL(location, target);
    // Relative links need the final address. A signed URL is a credential and stays here.
    if (redirects === 0 && url.search === "" && url.href.startsWith(route.upstream)) {
      const moved = route.url + url.href.slice(route.upstream.length);
      return void response.writeHead(statusCode, { location: moved }).end();
    }
  }
  answer(response, 424, "too many redirects");
}

/** Null for what is not kept. A repository that loses a registry also loses its downloads. */
function downloadName(routes: readonly Route[], url: URL, request: IncomingMessage): string | null {
  const allowed = resolve(routes, url);
  const isWhole = request.method === "GET" && request.headers.range === undefined;
  if (allowed === null || !isWhole || !isPackageFile(url)) return null;
  // The sandbox chooses this header, for which a registry may send a description instead.
  return `${allowed.target.href} ${allowed.route.authorization !== null} ${request.headers.accept}`;
}

/** The body is the file itself, and a connection that breaks cannot pass for its end. */
const isCheckable = (headers: IncomingHttpHeaders): boolean =>
  !("content-encoding" in headers) &&
  ("content-length" in headers || "transfer-encoding" in headers);

function problemOf(status: number): Problem | null {
  const detail = `HTTP ${status}`;
  if (status === 401 || status === 403) return { kind: "denied", detail };
  return status >= 500 || status === 408 || status === 429 ? { kind: "outage", detail } : null;
}
