// Runs git in the user's own repository, so that it writes nothing and starts no program of theirs.
import { execFileSync } from "node:child_process";
import { Refusal } from "../verb.ts";

const bytesMax = 64 * 1024 * 1024;
/** A surrounding git command, such as a hook, sets these; they would point to its repository. */
const gitLocationVariables = ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY"];

type GitResult =
  | { readonly ok: true; readonly value: string; readonly bytes: Buffer }
  | { readonly ok: false; readonly error: string };

/** Without optional locks, or `git status` would rewrite the index. */
export function git(folder: string, ...args: readonly string[]): GitResult {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !gitLocationVariables.includes(name)),
  );
  try {
    const bytes = execFileSync(
      "git",
      ["--no-optional-locks", "-c", "core.fsmonitor=false", "-C", folder, ...args],
      {
        stdio: ["ignore", "pipe", "pipe"],
        maxBuffer: bytesMax,
        env: { ...env, EMPTY: "", LC_ALL: "C", GIT_NO_LAZY_FETCH: "1" },
      },
    );
    return { ok: true, value: bytes.toString(), bytes };
  } catch (error) {
    const spawned = error instanceof Error && Reflect.get(error, "code") === "ENOENT";
    if (spawned) throw error;
    const said = error instanceof Error ? String(Reflect.get(error, "stderr")) : "";
    const [line = ""] = said.trim().split("\n");
    return { ok: false, error: line.replace(/^fatal: /, "") || "git gave no reason" };
  }
}

/** Options that disable the filters which `git status` would run on modified files. */
export function withoutFilters(folder: string): readonly string[] {
  const found = git(folder, "config", "-z", "--name-only", "--get-regexp", "^filter\\.");
  const keys = found.ok ? found.value.split("\0").filter(Boolean) : [];
  return keys.map((key) => `--config-env=${key}=EMPTY`);
}

/** Files that may differ from the last commit, without ignored ones. Throws Refusal. */
export function uncommittedFiles({ path }: { readonly path: string }) {
  const which = ["--no-renames", "--untracked-files=all", "--ignore-submodules=dirty"];
  const said = git(path, ...withoutFilters(path), "status", "--porcelain", "-z", ...which);
  if (!said.ok) throw new Refusal(`The working tree of ${path} cannot be read: ${said.error}`);
  const entries = said.value.split("\0").filter(Boolean);
  return entries.map((entry) => ({ path: entry.slice(3), isTracked: !entry.startsWith("??") }));
}
