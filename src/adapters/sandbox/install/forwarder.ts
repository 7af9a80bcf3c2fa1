// Runs inside the sandbox: connects a loopback port to the proxy's socket while a command runs.
import { spawn } from "node:child_process";
import { connect, createServer } from "node:net";
import { constants } from "node:os";
import { pipeline } from "node:stream";

const [port = "", path = "", command = ""] = process.argv.slice(2);

// Node opens this stream when a socket closes, and makes the shared output non-blocking: long
// writes of the command would fail. If it is open before, starting the command undoes that.
process.stderr.write("");

createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
  pipeline(client, connect({ path, allowHalfOpen: true }), client, () => client.destroy());
}).listen(Number(port), "127.0.0.1", () => {
  spawn("/bin/sh", ["-c", command], { stdio: "inherit" }).on("exit", (code, signal) => {
    process.exit(signal === null ? code : 128 + constants.signals[signal]);
  });
});
