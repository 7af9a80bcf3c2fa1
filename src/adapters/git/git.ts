// Runs git on a bare repository without user or system configuration, hooks, filters or network.
import { execFile } from "node:child_process";
import { OutsideError } from "../../engine/ports.ts";

export const author = "quorum[bot]";
export const email = `${author}@users.noreply.github.com`;

const settings = [
  "core.hooksPath=/dev/null",
  "core.fsmonitor=false",
  "core.fsync=committed,reference",
  "maintenance.auto=false",
  "protocol.allow=never",
].flatMap((setting) => ["-c", setting]);

interface Options {
  readonly input?: string | Uint8Array;
  readonly env?: Readonly<Record<string, string>>;
  /** Git is ended when it has written this much, and the output so far is the result. */
  readonly bytesMax?: number;
  readonly signal?: AbortSignal;
}

/** Resolves with standard output. Rejects with OutsideError, which blocks the run. */
export function gitBytes(dir: string, args: readonly string[], options: Options): Promise<Buffer> {
  const env = {
    PATH: process.env["PATH"] ?? "/usr/bin:/bin",
    LC_ALL: "C",
    GIT_DIR: dir,
    GIT_CONFIG_GLOBAL: "/dev/null",
    GIT_CONFIG_NOSYSTEM: "1",
    GIT_AUTHOR_NAME: author,
    GIT_AUTHOR_EMAIL: email,
    GIT_COMMITTER_NAME: author,
    GIT_COMMITTER_EMAIL: email,
    ...options.env,
  };
  return new Promise((resolve, reject) => {
    const { bytesMax: maxBuffer = Infinity, signal } = options;
    const how = { cwd: dir, env, encoding: "buffer", maxBuffer, signal } as const;
    const child = execFile("git", [...settings, ...args], how, (cause, out, err) => {
      if (cause === null || out.length >= maxBuffer) return resolve(out);
      const reason = err.toString().trim().slice(0, 500) || (cause.signal ?? cause.code);
      // Ctrl-C reaches git too; that must not block the run.
      const more = { outcome: "unknown", lasting: !cause.signal, cause } as const;
      reject(new OutsideError(`git ${args[0]} failed in ${dir}: ${reason}`, more));
    });
    // A command that fails early closes its input; its exit code reports the failure.
    child.stdin?.on("error", () => undefined).end(options.input);
  });
}

/** Like gitBytes, as text without the final line break. */
export const git = async (dir: string, args: readonly string[], options: Options = {}) =>
  (await gitBytes(dir, args, options)).toString().replace(/\n$/, "");

/** Splits the output of a command that was given `-z`. */
export const fields = (output: string): string[] => output.split("\0").filter(Boolean);
