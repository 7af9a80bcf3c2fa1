// Runs inside the sandbox: prepares a server's data, starts a job's servers, or stops them.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Server, ServerStep } from "./server.ts";

const pollMs = 10;
const startLimitMs = 100_000;
const stopLimitMs = 20_000;

/** The first errors of a log, which a long stack trace may follow; without any, its end. */
function quoteCause(log: string): string {
  const lines = log.trim().split("\n");
  const errors = lines.filter((line) => /FATAL|PANIC|ERROR|could not|"s":"[EF]"/u.test(line));
  const telling = errors.length > 0 ? errors.slice(0, 4) : lines.slice(-6);
  return telling.join("\n").slice(0, 1500).replace(/\.$/u, "");
}

function runProgram([program = "", ...args]: readonly string[], env = {}, input = "") {
  const { status, stderr, stdout, error } = spawnSync(program, args, { env, input });
  if (status === 0) return null;
  const said = status === null && error ? error.message : `${String(stdout)}${String(stderr)}`;
  return new Error(`${program.split("/").at(-1)} failed: ${quoteCause(said)}`);
}

function copyFolder(from: string, to: string): void {
  const failure = runProgram(["/bin/cp", "-RT", "--sparse=always", from, to]);
  if (failure) throw failure;
}

async function runStep(server: Server, step: ServerStep): Promise<void> {
  if (step.kind === "run") {
    let failure: Error | null = null;
    for (const command of step.anyOf) {
      failure = runProgram(command, server.env, step.input);
      if (failure === null) return;
    }
    throw failure ?? new Error("a step has no command");
  }
  const socket = connect(server.port, "127.0.0.1");
  socket.write(step.message, "hex");
  const [reply]: Buffer[] = await Promise.race([once(socket, "data"), once(socket, "end")]);
  socket.destroy();
  if (reply === undefined) {
    throw new Error(`it hung up: ${quoteCause(readFileSync(`${server.folder}/log`, "utf8"))}`);
  }
  if (reply.includes(step.success, "hex")) return;
  throw new Error(`it replied: ${String(reply).replaceAll(/[^ -~]+/gu, " ")}`);
}

async function start({ folder, command, env, readyText, locks }: Server): Promise<void> {
  for (const lock of locks) rmSync(lock, { force: true });
  const log = openSync(`${folder}/log`, "w");
  const [program = "", ...args] = command;
  // In a session of its own, a signal to the job's process group does not reach it.
  const child = spawn(program, args, {
    env,
    cwd: folder,
    detached: true,
    stdio: ["ignore", log, log],
  });
  await once(child, "spawn");
  writeFileSync(`${folder}/pid`, String(child.pid));
  const deadline = performance.now() + startLimitMs;
  for (;;) {
    const end = child.signalCode ?? child.exitCode;
    const said = readFileSync(`${folder}/log`, "utf8");
    if (end !== null) throw new Error(`it ended with ${end}: ${quoteCause(said)}`);
    if (said.toLowerCase().includes(readyText)) return;
    if (performance.now() > deadline) {
      child.kill("SIGKILL");
      throw new Error(`it was not ready after ${startLimitMs / 1000} s: ${quoteCause(said)}`);
    }
    await sleep(pollMs);
  }
}

async function stop({ folder, stopSignal }: Server): Promise<void> {
  const pid = Number(readFileSync(`${folder}/pid`, "utf8"));
  process.kill(pid, stopSignal);
  const deadline = performance.now() + stopLimitMs;
  while (existsSync(`/proc/${pid}`)) {
    if (performance.now() > deadline) throw new Error("it did not stop");
    await sleep(pollMs);
  }
}

/** Leaves the data in the working folder. */
async function prepare(server: Server): Promise<void> {
  mkdirSync(`${server.folder}/data`, { recursive: true });
  for (const step of server.beforeStart) await runStep(server, step);
  await start(server);
  for (const step of server.afterStart) await runStep(server, step);
  await stop(server);
  copyFolder(`${server.folder}/data`, ".");
}

/** A workspace has the data of its earlier commands, unless one of them has damaged it. */
async function startOnCopy(server: Server, prepared: string): Promise<void> {
  const { folder } = server;
  try {
    if (existsSync(`${folder}/data`)) return await start(server);
  } catch {
    // It starts on a new copy instead.
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  copyFolder(prepared, `${folder}/copy`);
  renameSync(`${folder}/copy`, `${folder}/data`);
  await start(server);
}

// Each further argument is a folder that holds `settings` and, once it is prepared, `data`.
const [verb, ...places] = process.argv.slice(2);
// PostgreSQL refuses data that others can read.
process.umask(0o077);
const results = await Promise.allSettled(
  places.map(async (place) => {
    const server: Server = JSON.parse(readFileSync(`${place}/settings/server.json`, "utf8"));
    try {
      if (verb === "prepare") await prepare(server);
      else if (verb === "start") await startOnCopy(server, `${place}/data`);
      else await stop(server);
    } catch (error) {
      const cause = error instanceof Error ? error.message : String(error);
      if (verb !== "stop") console.log(`${server.name} did not start, because ${cause}`);
      throw error;
    }
  }),
);
process.exit(results.some(({ status }) => status === "rejected") ? 1 : 0);
