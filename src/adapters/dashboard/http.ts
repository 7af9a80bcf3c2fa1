// Requests and replies as plain data, so that they can pass between threads.
import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";

/** Where the App's public port serves the dashboard. */
export const dashboardPath = "/dashboard";
/** Below it: where GitHub sends people who have signed in. */
export const callbackPath = "/callback";

export interface Visit {
  readonly method: string;
  /** Path and query. */
  readonly target: string;
  readonly host: string;
  readonly origin: string | undefined;
  readonly cookie: string;
  /** A proxy says that it passed the request on. */
  readonly isForwarded: boolean;
  readonly body: string;
}

export interface SiteReply {
  readonly status: number;
  readonly headers: Record<string, string | string[]>;
  readonly body: string;
}

/** Never rejects. */
export type Site = (visit: Visit) => Promise<SiteReply>;

const bodyBytesMax = 4096;
/** Requests need no sign-in to be counted, so they must not pile up behind a busy process. */
const openMax = 200;
const proxyHeader = /^(?:forwarded|via|x-forwarded-.*|x-real-ip|cf-connecting-ip)$/;

export const isDashboardPath = (target: string): boolean =>
  target.startsWith(dashboardPath) && /^(?:[/?]|$)/.test(target.slice(dashboardPath.length));

export function handlerOf(site: Site) {
  let open = 0;
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = "GET", url: target = "/", headers } = request;
    const { host = "", origin, cookie = "" } = headers;
    const isForwarded = Object.keys(headers).some((name) => proxyHeader.test(name));
    const isForm = method === "POST" && Number(headers["content-length"]) <= bodyBytesMax;
    const body = isForm ? await text(request) : "";
    if (open >= openMax) return void response.writeHead(503, { "retry-after": "5" }).end();
    open += 1;
    const reply = await site({ method, target, host, origin, cookie, isForwarded, body });
    open -= 1;
    response.writeHead(reply.status, reply.headers).end(reply.body);
  };
  return (request: IncomingMessage, response: ServerResponse): void =>
    void serve(request, response).catch(() => response.destroy());
}
