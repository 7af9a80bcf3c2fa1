// The App's webhook endpoint on a thread of its own, so that no response waits for the engine.
import { Worker } from "node:worker_threads";
import pLimit from "p-limit";
import type { Site } from "../adapters/dashboard/http.ts";
import { no, ok, unreachable } from "../core/kernel.ts";
import { packageFile } from "../core/package-files.ts";
import type { Inbox, IncomingDelivery } from "../engine/inbox.ts";
import { causeOf, type Log } from "../engine/log.ts";
import type { EndpointSettings, FromThread, ToThread } from "./endpoint-thread.ts";
import type { HttpServer } from "./http-server.ts";
import { emptySpool, spoolFiles } from "./webhook-spool.ts";

/** Under load, one transaction of the inbox takes all deliveries of this long. */
const batchMs = 100;
const retryMs = 1000;

interface Receiver {
  readonly inbox: Pick<Inbox, "put">;
  /** Called after new deliveries are durable in the inbox. */
  arrived(): void;
  /** Absent: always. */
  readonly isReady?: () => boolean;
  /** Absent: the dashboard is not public. */
  readonly site?: Site | undefined;
}

/** Moves spooled deliveries to the inbox, one call after another. @returns false on a failure. */
function makeMover({ inbox, arrived }: Receiver, log: Log) {
  const store = async (incoming: IncomingDelivery): Promise<void> => {
    const kept = await inbox.put(incoming);
    log.info({ delivery: incoming.delivery, event: incoming.event, kept }, "webhook");
  };
  const move = async (paths: readonly string[]): Promise<boolean> => {
    try {
      await emptySpool(paths, store);
    } catch (error) {
      log.error({ because: causeOf(error) }, "webhooks wait: the inbox cannot store them");
      return false;
    }
    arrived();
    return true;
  };
  const oneAtATime = pLimit(1);
  return (paths: readonly string[]) => oneAtATime(move, paths);
}

/** Rejects like openServer. A later error of the thread is not caught, and so ends the process. */
export async function openEndpoint(
  settings: EndpointSettings,
  log: Log,
  receiver: Receiver,
): Promise<HttpServer> {
  const move = makeMover(receiver, log);
  const moveAll = async () => settings.folder === null || (await move(spoolFiles(settings.folder)));
  await moveAll();
  const thread = new Worker(packageFile("src/service/endpoint-thread.ts"), {
    workerData: { ...settings, hasDashboard: receiver.site !== undefined },
    // Inherited options such as --input-type would stop it.
    execArgv: ["--disable-warning=ExperimentalWarning"],
    resourceLimits: { maxYoungGenerationSizeMb: 16 },
  });
  const ended = new Promise<void>((resolve) => thread.once("exit", () => resolve()));
  const tell = (message: ToThread): void => thread.postMessage(message, []);
  const close = async (): Promise<void> => {
    tell("close");
    await ended;
    await moveAll();
  };
  const empty = async (path: string): Promise<void> => {
    const isMoved = await move([path]);
    setTimeout(() => tell("emptied"), isMoved ? batchMs : retryMs).unref();
  };
  const put = async (id: number, incoming: IncomingDelivery): Promise<void> => {
    try {
      const kept = await receiver.inbox.put(incoming);
      tell({ id, kept: ok(kept) });
      log.info({ delivery: incoming.delivery, event: incoming.event, kept }, "webhook");
    } catch (error) {
      tell({ id, kept: no(causeOf(error)) });
    }
  };
  return await new Promise((resolve, reject) => {
    thread.once("error", reject);
    thread.on("message", (message: FromThread) => {
      switch (message.kind) {
        case "listening":
          thread.off("error", reject);
          return resolve({ url: message.url, close });
        case "log":
          return log[message.level](message.fields, message.text);
        case "spooled":
          return void empty(message.path);
        case "put":
          return void put(message.id, message.incoming);
        case "visit":
          return void receiver
            .site?.(message.visit)
            .then((reply) => tell({ id: message.id, reply }));
        case "ping":
          return tell(receiver.isReady?.() === false ? "unready" : "pong");
        default:
          return unreachable(message);
      }
    });
  });
}
