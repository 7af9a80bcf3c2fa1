// The program of a command's container: starts the command that the host sends, and passes its
// streams, signals and connections on. It ends with its input, so a host that is killed leaves no
// container behind.
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { constants } from "node:os";
import { packageFile, packageText } from "../../core/package-files.ts";
import { messagesIn, openTunnel, sendTo, type Start, type ToRelay } from "./channel.ts";
import { hostVariable } from "./host.ts";

const send = sendTo(process.stdout);
const tunnel = openTunnel(send);

function giveUp(because: string): never {
  console.error(because);
  process.exit(1);
}

async function listen({ addresses }: Start): Promise<void> {
  let connections = 0;
  for (const [address, { host, port }] of addresses.entries()) {
    const server = createServer({ noDelay: true }, (socket) => {
      connections += 1;
      send({ kind: "connect", id: connections, address });
      tunnel.add(connections, socket);
    });
    server.listen(port, host === "localhost" ? "127.0.0.1" : host);
    await once(server, "listening").catch((error: Error) => {
      // In the host's network, the host's own server is there already.
      if (!error.message.includes("EADDRINUSE")) giveUp(`${host}:${port}: ${error.message}`);
    });
  }
}

function startCommand({ argv, env, host }: Start): ChildProcess {
  // On one terminal, the order of the two streams matters, and only one pipe keeps it.
  const isJoined = host.terminals.includes("stdout") && host.terminals.includes("stderr");
  const script = `exec "$@"${isJoined ? " 2>&1" : ""}`;
  const command = [process.execPath, packageFile("bin/quorum.js"), ...argv];
  const child = spawn("/bin/sh", ["-c", script, "sh", ...command], {
    env: { ...process.env, ...env, [hostVariable]: JSON.stringify(host) },
    stdio: ["pipe", "pipe", "pipe", "ipc"],
  });
  for (const kind of ["stdout", "stderr"] as const) {
    child[kind]?.setEncoding("utf8").on("data", (text: string) => send({ kind, text }));
  }
  // The command need not read its input to the end.
  child.stdin?.on("error", () => undefined);
  child.on("message", () => send({ kind: "reads" }));
  child.on("close", (code, signal) => {
    send({ kind: "ended", code: code ?? 128 + constants.signals[signal ?? "SIGKILL"] });
    process.stdout.write("", () => process.exit(0));
  });
  return child;
}

let child: ChildProcess | null = null;
for await (const message of messagesIn<ToRelay>(process.stdin)) {
  switch (message.kind) {
    case "start": {
      const { version } = JSON.parse(packageText("package.json"));
      if (version !== message.version) {
        giveUp(`It has Quorum ${version}, but this command is ${message.version}.`);
      }
      await listen(message);
      child = startCommand(message);
      break;
    }
    case "stdin":
      if (message.bytes === null) child?.stdin?.end();
      else child?.stdin?.write(Buffer.from(message.bytes, "base64"));
      break;
    case "signal":
      child?.kill(message.signal);
      break;
    case "packet":
      tunnel.take(message);
      break;
  }
}
child?.kill("SIGKILL");
process.exit(1);
