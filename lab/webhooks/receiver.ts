// A process that only receives deliveries. It prints its address, then a line for each new one.
import { fdatasyncSync, openSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { HttpHandler } from "../../src/adapters/github/webhook-endpoint.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { openEndpoint } from "../../src/service/endpoint.ts";
import { openServer } from "../../src/service/http-server.ts";
import { openLog } from "../../src/service/log.ts";

/** The least that a durable answer takes: no signature, no parsing, no database, no log. */
function appending(path: string): HttpHandler {
  const file = openSync(path, "a");
  let waiting: (() => void)[] = [];
  const sync = (): void => {
    fdatasyncSync(file);
    for (const answer of waiting) answer();
    waiting = [];
  };
  return (request, response) => {
    request.on("data", (chunk: Buffer) => writeSync(file, chunk));
    request.on("end", () => {
      if (waiting.push(() => response.writeHead(202).end()) === 1) setImmediate(sync);
    });
  };
}

function storing(folder: string, secret: string) {
  const inbox = openInbox(join(folder, "inbox.db"));
  const log = { ...openLog("silent", null), info: () => console.log("stored") };
  const settings = { host: "127.0.0.1", port: 0, secrets: [secret], folder };
  return openEndpoint(settings, log, { inbox, arrived: () => {} });
}

if (import.meta.main) {
  const [kind, path = "", secret = ""] = process.argv.slice(2);
  const server = await (kind === "floor"
    ? openServer(appending(path), "127.0.0.1", 0)
    : storing(path, secret));
  console.log(server.url);
  // Never outlives the process that started it.
  process.stdin.resume().on("end", () => process.exit());
}
