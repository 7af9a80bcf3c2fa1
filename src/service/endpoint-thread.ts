// The thread behind src/service/endpoint.ts: it serves HTTP and appends deliveries to the spool.
import { parentPort, workerData, type MessagePort } from "node:worker_threads";
import { machineClock } from "../adapters/clock.ts";
import {
  handlerOf,
  isDashboardPath,
  type SiteReply,
  type Visit,
} from "../adapters/dashboard/http.ts";
import { makeIngress, type HttpHandler } from "../adapters/github/webhook-endpoint.ts";
import type { Result } from "../core/kernel.ts";
import type { IncomingDelivery } from "../engine/inbox.ts";
import type { Log } from "../engine/log.ts";
import { openServer } from "./http-server.ts";
import { openSpool } from "./webhook-spool.ts";

export interface EndpointSettings {
  readonly host: string;
  readonly port: number;
  readonly secrets: readonly string[];
  /** Takes webhooks in addition to the standard path. */
  readonly path?: string | undefined;
  /** False: only probes are answered. */
  readonly takesWebhooks?: boolean;
  /** Where the spool's files are. Null: no spool, so a response waits for the inbox itself. */
  readonly folder: string | null;
  readonly hasDashboard?: boolean;
}

type PutResult = Result<"new" | "duplicate", string>;

export type ToThread =
  | "pong"
  | "unready"
  | "emptied"
  | "close"
  | { readonly id: number; readonly kept: PutResult }
  | { readonly id: number; readonly reply: SiteReply };

export type FromThread =
  | { readonly kind: "listening"; readonly url: string }
  | { readonly kind: "spooled"; readonly path: string }
  | { readonly kind: "put"; readonly id: number; readonly incoming: IncomingDelivery }
  | { readonly kind: "visit"; readonly id: number; readonly visit: Visit }
  | { readonly kind: "ping" }
  | {
      readonly kind: "log";
      readonly level: keyof Log;
      readonly fields: Parameters<Log["info"]>[0];
      readonly text: string;
    };

/** Stands in for the spool: each delivery goes to the main thread's inbox. */
function forwardDeliveries(main: MessagePort) {
  const waiting = new Map<number, (kept: PutResult) => void>();
  let last = 0;
  main.on("message", (message: ToThread) => {
    if (typeof message !== "string" && "kept" in message) waiting.get(message.id)?.(message.kept);
  });
  async function put(incoming: IncomingDelivery) {
    const id = (last += 1);
    main.postMessage({ kind: "put", id, incoming } satisfies FromThread, []);
    const kept = await new Promise<PutResult>((resolve) => waiting.set(id, resolve));
    waiting.delete(id);
    if (!kept.ok) throw new Error(kept.error);
    return kept.value;
  }
  return { put, swap: () => null, close: () => {} };
}

/** The main thread renders the dashboard's pages, so no webhook waits for one. */
function forwardPageRequests(main: MessagePort): HttpHandler {
  const waiting = new Map<number, (reply: SiteReply) => void>();
  let last = 0;
  main.on("message", (message: ToThread) => {
    if (typeof message !== "string" && "reply" in message) waiting.get(message.id)?.(message.reply);
  });
  return handlerOf((visit) => {
    const id = (last += 1);
    main.postMessage({ kind: "visit", id, visit } satisfies FromThread, []);
    return new Promise<SiteReply>((resolve) => waiting.set(id, resolve)).finally(() =>
      waiting.delete(id),
    );
  });
}

async function serve(main: MessagePort, settings: EndpointSettings): Promise<void> {
  const tell = (message: FromThread): void => main.postMessage(message, []);
  const at =
    (level: keyof Log): Log["info"] =>
    (fields, text) =>
      tell({ kind: "log", level, fields, text });
  const spool = settings.folder === null ? forwardDeliveries(main) : openSpool(settings.folder);
  let isReady = true;
  let state: "idle" | "emptying" | "closing" = "idle";
  const handOver = (): void => {
    const path = state === "idle" ? spool.swap() : null;
    if (path === null) return;
    state = "emptying";
    tell({ kind: "spooled", path });
  };
  const ingress = makeIngress({
    secrets: settings.secrets,
    path: settings.path,
    inbox: settings.takesWebhooks === false ? null : spool,
    clock: machineClock,
    // The main thread logs each delivery, once it knows whether it is new.
    log: { debug: at("debug"), info: () => {}, warn: at("warn"), error: at("error") },
    arrived: handOver,
    unready: () => (isReady ? null : "its storage is unavailable"),
  });
  // Probes wait for the main thread, so that they notice when it hangs.
  const probes = new Set<() => void>();
  const pages = settings.hasDashboard ? forwardPageRequests(main) : null;
  const handler: HttpHandler = (request, response) => {
    const isPage = isDashboardPath(request.url ?? "") && request.url !== settings.path;
    if (pages && isPage) return pages(request, response);
    if (!/^\/(?:healthz|readyz)\b/.test(request.url ?? "")) return ingress(request, response);
    const answer = (): void => ingress(request, response);
    if (probes.add(answer).size === 1) tell({ kind: "ping" });
    response.once("close", () => probes.delete(answer));
  };
  const server = await openServer(handler, settings.host, settings.port).catch((error: unknown) => {
    spool.close();
    throw error;
  });
  const close = async (): Promise<void> => {
    state = "closing";
    await server.close();
    // A delivery whose connection was cut may still be waiting for its sync.
    await new Promise(setImmediate);
    spool.close();
    main.close();
  };
  main.on("message", (message: ToThread) => {
    if (message === "close") return void close();
    if (message === "emptied") {
      if (state === "emptying") state = "idle";
      return handOver();
    }
    if (typeof message !== "string") return;
    isReady = message === "pong";
    for (const answer of probes) answer();
    probes.clear();
  });
  tell({ kind: "listening", url: server.url });
  handOver();
}

const given: EndpointSettings = workerData;
if (parentPort) await serve(parentPort, given);
