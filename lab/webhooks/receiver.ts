// A process that only receives deliveries. It prints its address, then a line for each new one.
import { fdatasyncSync, openSync, writeSync } from "node:fs";
import { machineClock } from "../../src/clock.ts";
import { makeIngress, type Handler } from "../../src/github/ingress.ts";
import { openLog } from "../../src/log.ts";
import { openServer } from "../../src/server.ts";
import { openInbox } from "../../src/sqlite/inbox.ts";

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

const storing = (path: string, secret: string): Handler =>
  makeIngress({
    secrets: [secret],
    inbox: openInbox(path),
    clock: machineClock,
    log: openLog("silent", null),
    arrived: () => console.log("stored"),
    unready: () => null,
  });

if (import.meta.main) {
  const [kind, path = "", secret = ""] = process.argv.slice(2);
  const handler = kind === "floor" ? appending(path) : storing(path, secret);
  console.log((await openServer(handler, "127.0.0.1", 0)).url);
  // Never outlives the process that started it.
  process.stdin.resume().on("end", () => process.exit());
}
