// The App's webhook endpoint on a thread of its own, so that no response waits for the engine.
import { Worker } from "node:worker_threads";
import { unreachable } from "./core/kernel.ts";
import type { EndpointSettings, FromThread, ToThread } from "./endpoint-thread.ts";
import type { Log } from "./engine/log.ts";
import { packageFile } from "./package.ts";
import type { HttpServer } from "./server.ts";

/**
 * Rejects like openServer. A later error of the thread is not caught, and so ends the process.
 * @param arrived called after a new delivery is durable in the inbox's file.
 */
export function openEndpoint(
  settings: EndpointSettings,
  log: Log,
  arrived: () => void,
): Promise<HttpServer> {
  const thread = new Worker(packageFile("src/endpoint-thread.ts"), {
    workerData: settings,
    // Inherited options such as --input-type would stop it, and Node 22 warns about node:sqlite.
    execArgv: ["--disable-warning=ExperimentalWarning"],
    resourceLimits: { maxYoungGenerationSizeMb: 16 },
  });
  const ended = new Promise<void>((resolve) => thread.once("exit", () => resolve()));
  const tell = (message: ToThread): void => thread.postMessage(message, []);
  const close = (): Promise<void> => {
    tell("close");
    return ended;
  };
  return new Promise((resolve, reject) => {
    thread.once("error", reject);
    thread.on("message", (message: FromThread) => {
      switch (message.kind) {
        case "listening":
          thread.off("error", reject);
          return resolve({ url: message.url, close });
        case "log":
          return log[message.level](message.fields, message.text);
        case "arrived":
          return arrived();
        case "ping":
          return tell("pong");
        default:
          return unreachable(message);
      }
    });
  });
}
