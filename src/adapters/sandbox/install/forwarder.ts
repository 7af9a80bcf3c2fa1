// Runs inside the sandbox: connects a loopback port to the proxy's socket while a command runs.
import { spawn } from "node:child_process";
import { connect, createServer, type Socket } from "node:net";
import { constants } from "node:os";
import { pipeline } from "node:stream";

const [port = "", path = "", command = ""] = process.argv.slice(2);

// Node opens this stream when a socket closes, and makes the shared output non-blocking: long
// writes of the command would fail. If it is open before, starting the command undoes that.
process.stderr.write("");

// npm 8 opens a connection for each package at once, and hangs if the proxy drops
// one for its limit. So those beyond half of that limit wait here.
const waiting: Socket[] = [];
let free = 256;

function forwardNext(): void {
  const client = free > 0 && waiting.shift();
  if (!client) return;
  if (client.destroyed) return forwardNext();
  free -= 1;
  pipeline(client, connect({ path, allowHalfOpen: true }), client, () => {
    client.destroy();
    free += 1;
    forwardNext();
  });
}

createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
  waiting.push(client.on("error", () => client.destroy()));
  forwardNext();
}).listen(Number(port), "127.0.0.1", () => {
  spawn("/bin/sh", ["-c", command], { stdio: "inherit" }).on("exit", (code, signal) => {
    process.exit(signal === null ? code : 128 + constants.signals[signal]);
  });
});
