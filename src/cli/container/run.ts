// Runs a command in Quorum's image, through Docker or Podman, as if it ran on this machine.
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { isatty } from "node:tty";
import { readLimited } from "../../adapters/read-limited.ts";
import { findTools, systemFolders } from "../../adapters/sandbox/find-tools.ts";
import { orElse } from "../../core/kernel.ts";
import { causeOf } from "../../engine/log.ts";
import { isCiJob } from "../ci/job.ts";
import { Interrupted, onSignals, runInterruptibly } from "../interrupt.ts";
import { environment } from "../secrets.ts";
import { isInstalled, type Terminal } from "../terminal.ts";
import { commandArguments, Misuse, Refusal, type OptionValues, type Verb } from "../verb.ts";
import {
  homeFolder,
  loopbackAddresses,
  passedVariables,
  runArguments,
  type Container,
  type Engine,
} from "./arguments.ts";
import { messagesIn, openTunnel, sendTo, type Start, type ToHost } from "./channel.ts";
import { ask, findEngine, ownManifest, provideImage } from "./engine.ts";
import { openFiles, showNamedFiles, type Files } from "./files.ts";
import { adoptTerminal, host } from "./host.ts";
import { undecidedLength, withHostPaths } from "./paths.ts";

export function needsContainer(name: string, values: OptionValues): boolean {
  // The demo and the App run on the host, so `doctor` looks at the host for them.
  if (name === "doctor" && (values["for"] ?? "run") !== "run") return false;
  if (process.env["QUORUM_IMAGE"]?.trim() || process.platform !== "linux") return true;
  // A job would build the image every time, and its sandbox must know the job's secrets.
  if (isCiJob(process.env)) return false;
  const tools = findTools(systemFolders);
  return !tools.ok && tools.error === "bwrap";
}

/** Runs a verb here if there is a sandbox, and otherwise in a container. */
export async function runWhereSandboxIs(
  name: string,
  verb: Verb,
  values: OptionValues,
  terminal: Terminal,
): Promise<number> {
  if (host !== null) adoptTerminal(host);
  if (host !== null || !needsContainer(name, values)) return verb.run(values, terminal);
  const files = openFiles();
  // A second Ctrl-C ends the process at once.
  process.once("exit", files.close);
  try {
    return await runInContainer(name, values, files);
  } catch (error) {
    if (name === "run" || error instanceof Misuse || error instanceof Interrupted) throw error;
    // Exit code 1 is a verdict, so a failure of this machine must become a result without one.
    const obstacle =
      error instanceof Refusal
        ? error
        : new Refusal(`The container could not be started: ${causeOf(error)}`);
    return await verb.run(values, { ...terminal, obstacle });
  } finally {
    files.close();
  }
}

async function runInContainer(name: string, given: OptionValues, files: Files): Promise<number> {
  const engine = await findEngine();
  const { values, env, operands, results } = showNamedFiles(files, name, given);
  const registries = registriesText();
  const passed = passedVariables(environment(), registries);
  const addresses = loopbackAddresses(passed, registries);
  const image = await runInterruptibly(({ signal }) => provideImage(engine, signal));
  const [uid, gid] = [process.getuid?.(), process.getgid?.()];
  const user = uid === undefined || gid === undefined ? null : { uid, gid };
  const terminals = (["stdin", "stdout", "stderr"] as const).filter((_, fd) => isatty(fd));
  const rows = process.stdout.rows ?? process.stderr.rows ?? null;
  const id = randomBytes(6).toString("hex");
  const mounts = files.mounts();
  const container = { name: `quorum-${name}-${id}`, image, user, mounts, addresses };
  console.error(`running in the image ${image}, with ${engine.program}`);
  return await attach(engine, container, values["probe"] === "-", {
    kind: "start",
    version: ownManifest().version,
    argv: commandArguments(name, values),
    // The image is read-only, so Node keeps its compiled code in the volume.
    env: { ...passed, ...env, HOME: homeFolder, NODE_COMPILE_CACHE: `${homeFolder}/compiled` },
    host: { results, operands, isInstalled, terminals, rows },
    addresses,
  });
}

export function registriesText(): string {
  const file = process.env["QUORUM_REGISTRIES_PATH"]?.trim() ?? "";
  // There is none, or the command says what is wrong with it.
  return orElse(() => readLimited(file).toString(), "");
}

/** Prints the container's output with the host's paths. */
function openOutput() {
  const held = { stdout: "", stderr: "" };
  const print = (stream: keyof typeof held, text: string) =>
    text === "" || process[stream].write(withHostPaths(text, process.platform));
  return {
    write(stream: keyof typeof held, text: string): void {
      const all = held[stream] + text;
      const decided = all.length - undecidedLength(all);
      held[stream] = all.slice(decided);
      print(stream, all.slice(0, decided));
    },
    end(): void {
      for (const stream of ["stdout", "stderr"] as const) print(stream, held[stream]);
    },
  };
}

/** @returns the command's exit code. Throws Refusal if the container ends without one. */
async function attach(engine: Engine, container: Container, readsInput: boolean, start: Start) {
  // Detached, so that Ctrl-C reaches the command only once, and does not end the engine's client.
  const options = { detached: true, windowsHide: true };
  const client = spawn(engine.program, runArguments(engine, container), options);
  const closed = once(client, "close");
  let said = "";
  client.stderr.on("data", (text: Buffer) => (said = `${said}${text.toString()}`.slice(-1000)));
  // A container that does not start reads nothing, and the client says why.
  client.stdin.on("error", () => undefined);
  const send = sendTo(client.stdin);
  const [tunnel, output] = [openTunnel(send), openOutput()];
  function passInput(): void {
    readsInput = true;
    process.stdin.on("data", (all: Buffer) =>
      send({ kind: "stdin", bytes: all.toString("base64") }),
    );
    process.stdin.on("end", () => send({ kind: "stdin", bytes: null }));
  }
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  const stopListening = onSignals(signals, (signal) => send({ kind: "signal", signal }), true);
  send(start);
  if (readsInput) passInput();
  let code: number | null = null;
  try {
    for await (const message of messagesIn<ToHost>(client.stdout)) {
      if (message.kind === "ended") code = message.code;
      else if (message.kind === "packet") tunnel.take(message);
      else if (message.kind === "connect") tunnel.add(message.id, reach(start, message.address));
      else if (message.kind !== "reads") output.write(message.kind, message.text);
      else if (!readsInput) passInput();
    }
    await closed;
  } finally {
    stopListening();
    output.end();
    tunnel.close();
    client.stdin.end();
    if (readsInput) process.stdin.destroy();
  }
  if (code !== null) return code;
  await ask(engine.program, ["rm", "--force", "--volumes", container.name]);
  const words = said.trim() || "It was stopped from outside, or had too little memory.";
  throw new Refusal(`The container of the image ${container.image} ended early. ${words}`);
}

function reach({ addresses }: Start, index: number) {
  const address = addresses[index];
  if (address === undefined) throw new Error("The container asked for an unknown address.");
  return connect({ ...address, noDelay: true });
}
