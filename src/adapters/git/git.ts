// Runs git on a bare repository without user or system configuration, hooks, filters or network.
import { execFile } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseStoredPath, type Mode, type Path } from "../../core/tree.ts";
import { OutsideError } from "../../engine/ports.ts";
import { parseMode } from "../../engine/tree/size-limits.ts";

export const botName = "quorum[bot]";
export const botEmail = `${botName}@users.noreply.github.com`;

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
    GIT_AUTHOR_NAME: botName,
    GIT_AUTHOR_EMAIL: botEmail,
    GIT_COMMITTER_NAME: botName,
    GIT_COMMITTER_EMAIL: botEmail,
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
export const splitFields = (output: string): string[] => output.split("\0").filter(Boolean);

// Copies, lists and reads git objects, without a working directory.

export interface StoredFile {
  readonly path: Path;
  readonly mode: Mode;
  readonly id: string;
  readonly size: number;
}

/** Copies a commit to a branch of a new bare repository, with its history unless `shallow`. */
export async function copyCommit(
  dir: string,
  from: string,
  commit: string,
  { branch = "main", shallow = false },
): Promise<void> {
  mkdirSync(dir, { recursive: true });
  await git(dir, ["init", "--bare", "--template=", `--initial-branch=${branch}`]);
  // Only a configuration file lets git read another user's repository. Fetching runs no hooks.
  const config = join(dir, "fetch.gitconfig");
  writeFileSync(config, "[safe]\n\tdirectory = *\n");
  const env = { GIT_CONFIG_GLOBAL: config, GIT_ALLOW_PROTOCOL: "file", GIT_NO_LAZY_FETCH: "1" };
  const depth = shallow ? "--depth=1" : "--update-shallow";
  const options = ["--quiet", "--no-tags", "--no-write-fetch-head", depth, "--end-of-options"];
  await git(dir, ["fetch", ...options, from, `${commit}:refs/heads/${branch}`], { env });
  rmSync(config);
}

/** Leaves out paths that git would not check out. */
export const listCommitFiles = async (
  dir: string,
  commit: string,
): Promise<readonly StoredFile[]> =>
  splitFields(await git(dir, ["ls-tree", "-rlz", commit])).flatMap((line) => {
    const [bits = "", , id = "", size] = line.split(/\s+/, 4);
    const [path, mode] = [parseStoredPath(line.slice(line.indexOf("\t") + 1)), parseMode(bits)];
    return path && mode ? { path, mode, id, size: mode === "160000" ? 0 : Number(size) } : [];
  });

/** The output of `cat-file --batch` for these objects. */
export function catFiles(dir: string, ids: readonly string[], options: Options = {}) {
  const input = ids.map((id) => `${id}\n`).join("");
  return gitBytes(dir, ["cat-file", "--batch"], { ...options, input });
}

/** Each file with its bytes. Submodules are skipped. */
export async function readBlobs(dir: string, listed: readonly StoredFile[]) {
  const files = listed.filter(({ mode }) => mode !== "160000");
  if (files.length === 0) return [];
  const ids = files.map(({ id }) => id);
  const blobs = await catFiles(dir, ids);
  let offset = 0;
  return files.map((file) => {
    const start = blobs.indexOf("\n", offset) + 1;
    offset = start + file.size + 1;
    return { ...file, bytes: blobs.subarray(start, start + file.size) };
  });
}
