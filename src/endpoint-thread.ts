// The thread behind src/endpoint.ts: it serves HTTP and writes to the inbox's file.
import { parentPort, workerData, type MessagePort } from "node:worker_threads";
import { machineClock } from "./clock.ts";
import type { Log } from "./engine/log.ts";
import { makeIngress, webhookPath, type Handler } from "./github/ingress.ts";
import { openServer } from "./server.ts";
import { openInbox } from "./sqlite/inbox.ts";

export interface EndpointSettings {
  readonly host: string;
  readonly port: number;
  readonly secrets: readonly string[];
  readonly inboxFile: string;
}

export type ToThread = "pong" | "close";

export type FromThread =
  | { readonly kind: "listening"; readonly url: string }
  | { readonly kind: "arrived" }
  | { readonly kind: "ping" }
  | {
      readonly kind: "log";
      readonly level: keyof Log;
      readonly fields: Parameters<Log["info"]>[0];
      readonly text: string;
    };

async function serve(main: MessagePort, settings: EndpointSettings): Promise<void> {
  const tell = (message: FromThread): void => main.postMessage(message, []);
  const at =
    (level: keyof Log): Log["info"] =>
    (fields, text) =>
      tell({ kind: "log", level, fields, text });
  const inbox = openInbox(settings.inboxFile);
  const ingress = makeIngress({
    secrets: settings.secrets,
    inbox,
    clock: machineClock,
    log: { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") },
    arrived: () => tell({ kind: "arrived" }),
    unready: () => null,
  });
  // Probes wait for the main thread, so that they notice when it hangs.
  const probes = new Set<() => void>();
  const handler: Handler = (request, response) => {
    if (request.url?.startsWith(webhookPath)) return ingress(request, response);
    const answer = (): void => ingress(request, response);
    if (probes.add(answer).size === 1) tell({ kind: "ping" });
    response.once("close", () => probes.delete(answer));
  };
  const server = await openServer(handler, settings.host, settings.port).catch((error: unknown) => {
    inbox.close();
    throw error;
  });
  const close = async (): Promise<void> => {
    await server.close();
    // The last deliveries are logged and announced one turn after their response.
    await new Promise(setImmediate);
    inbox.close();
    main.close();
  };
  main.on("message", (message: ToThread) => {
    if (message === "close") return void close();
    for (const answer of probes) answer();
    probes.clear();
  });
  tell({ kind: "listening", url: server.url });
}

const given: EndpointSettings = workerData;
if (parentPort) await serve(parentPort, given);
