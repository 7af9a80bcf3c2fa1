// Copies, lists and reads git objects, without a working directory.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseStoredPath, type Mode, type Path } from "../../core/tree.ts";
import { parseMode } from "../../engine/tree/limits.ts";
import { fields, git, gitBytes } from "./git.ts";

export interface Listed {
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
export const listFiles = async (dir: string, commit: string): Promise<readonly Listed[]> =>
  fields(await git(dir, ["ls-tree", "-rlz", commit])).flatMap((line) => {
    const [bits = "", , id = "", size] = line.split(/\s+/, 4);
    const [path, mode] = [parseStoredPath(line.slice(line.indexOf("\t") + 1)), parseMode(bits)];
    return path && mode ? { path, mode, id, size: mode === "160000" ? 0 : Number(size) } : [];
  });

/** Each file with its bytes. Submodules are skipped. */
export async function readBlobs(dir: string, listed: readonly Listed[]) {
  const files = listed.filter(({ mode }) => mode !== "160000");
  if (files.length === 0) return [];
  const input = files.map(({ id }) => `${id}\n`).join("");
  const blobs = await gitBytes(dir, ["cat-file", "--batch"], { input });
  let offset = 0;
  return files.map((file) => {
    const start = blobs.indexOf("\n", offset) + 1;
    offset = start + file.size + 1;
    return { ...file, bytes: blobs.subarray(start, start + file.size) };
  });
}
