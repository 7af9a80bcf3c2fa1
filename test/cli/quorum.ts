// The command line as a process of its own: what it said and how it ended.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { offline } from "../offline.ts";
import { top } from "../tidy/source.ts";

export interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

const bin = join(top, "bin/quorum.js");

/** Node's cache of compiled sources. */
export const compiled = join(top, "node_modules/.cache/compiled");

/** The variables that a process needs to start; no setting of whoever runs the tests gets in. */
export const bare: Readonly<Record<string, string>> = {
  ...offline,
  PATH: process.env["PATH"] ?? "",
  HOME: "/nonexistent",
  // With a random seed, an answer book now and then spoils enough samples to end a run.
  QUORUM_SEED: "7",
  // The command sets this cache for its main thread only, and after any preloaded module.
  NODE_COMPILE_CACHE: compiled,
};

export function open(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  cwd?: string,
) {
  return spawn(process.execPath, [bin, ...args], {
    // The App would read the `.env` and the saved app of this checkout.
    cwd: cwd ?? (args.includes("start") ? import.meta.dirname : undefined),
    env: { ...bare, ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
}

/** Runs `quorum ARGS` to its end. */
export function quorum(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<Ended> {
  const child = open(args, env);
  let [out, err] = ["", ""];
  child.stdout.setEncoding("utf8").on("data", (text: string) => (out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (err += text));
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve({ code, out, err }));
  });
}
