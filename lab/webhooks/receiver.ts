// A process that only receives deliveries. It prints its address, then a line for each new one.
import { fdatasyncSync, openSync, writeSync } from "node:fs";
import { openEndpoint } from "../../src/endpoint.ts";
import type { Handler } from "../../src/github/ingress.ts";
import { openLog } from "../../src/log.ts";
import { openServer } from "../../src/server.ts";

/** The least that a durable answer takes: no signature, no parsing, no database, no log. */
function appending(path: string): Handler {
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

if (import.meta.main) {
  const [kind, file = "", secret = ""] = process.argv.slice(2);
  const settings = { host: "127.0.0.1", port: 0, secrets: [secret], inboxFile: file };
  const server = await (kind === "floor"
    ? openServer(appending(file), settings.host, 0)
    : openEndpoint(settings, openLog("silent", null), () => console.log("stored")));
  console.log(server.url);
  // Never outlives the process that started it.
  process.stdin.resume().on("end", () => process.exit());
}
