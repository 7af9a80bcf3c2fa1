// A known-good commit: its entry in the list, and what is read of it from its clone.
import { execFileSync } from "node:child_process";
import { z } from "zod";

/** `install`, `build` and `test` are what a person types in a fresh checkout. */
export const entryShape = z.strictObject({
  name: z.string().regex(/^\w[\w.-]*$/u),
  clone: z.string(),
  commit: z.string().regex(/^\w[\w./-]*$/u),
  language: z.string().default(""),
  isApplication: z.boolean().default(false),
  install: z.string().default("true"),
  build: z.string().optional(),
  test: z.string(),
  /** Writes committed files that the commit changes too. */
  generate: z.string().optional(),
  /** Folders that the install adds to PATH, relative to the checkout. */
  path: z.array(z.string()).default([]),
  toolchains: z.record(z.string(), z.string()).default({}),
  env: z.record(z.string(), z.string()).default({}),
});

export type Entry = z.output<typeof entryShape>;

const gitIn = (folder: string, ...args: string[]): Buffer =>
  execFileSync("git", ["-C", folder, "-c", "core.quotePath=false", ...args], {
    env: { PATH: process.env["PATH"], GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" },
    maxBuffer: Infinity,
    stdio: ["ignore", "pipe", "pipe"],
  });

export const gitText = (folder: string, ...args: string[]): string =>
  String(gitIn(folder, ...args)).trimEnd();

export interface Commit {
  readonly subject: string;
  readonly body: string;
  /** Both names of a file that moves. */
  readonly paths: readonly string[];
  /** For `git apply`, with modes and binary files. */
  patch(paths: readonly string[]): Buffer;
  /** The lines that it adds and removes in a file. */
  linesIn(path: string): number;
  /** The numbers of the parent's lines that it changes or removes in a file. */
  replacedIn(path: string): readonly number[];
}

export function readCommit({ clone, commit }: Entry): Commit {
  const diff = (options: readonly string[], paths: readonly string[] = []) =>
    gitIn(clone, "--literal-pathspecs", "diff", ...options, `${commit}^`, commit, "--", ...paths);
  const hunksIn = (path: string) =>
    [...String(diff(["-U0"], [path])).matchAll(/^@@ -(\d+)(?:,(\d+))? \+\d+(?:,(\d+))?/gmu)].map(
      ([, from, removed = "1", added = "1"]) => ({
        from: Number(from),
        removed: Number(removed),
        added: Number(added),
      }),
    );
  const [subject = "", ...body] = gitText(clone, "log", "-1", "--format=%B", commit).split("\n");
  return {
    subject: subject.trim(),
    body: body.join("\n").trim(),
    paths: String(diff(["--name-only", "--no-renames", "-z"]))
      .split("\0")
      .filter(Boolean),
    patch: (paths) => diff(["--binary", "--no-renames"], paths),
    linesIn: (path) => hunksIn(path).reduce((sum, one) => sum + one.removed + one.added, 0),
    replacedIn: (path) =>
      hunksIn(path).flatMap(({ from, removed }) =>
        Array.from({ length: removed }, (_, i) => from + i),
      ),
  };
}

/** Makes a checkout that has a commit with its history and tags, and nothing later. */
export function checkOut(clone: string, revision: string, folder: string): void {
  const head = gitText(clone, "rev-parse", `${revision}^{commit}`);
  gitIn(clone, "init", "--quiet", "--initial-branch=main", folder);
  const fetch = (...options: string[]) =>
    gitIn(folder, "fetch", "-q", "--update-head-ok", ...options, clone, `${head}:refs/heads/main`);
  try {
    fetch("--update-shallow");
  } catch {
    // A partial clone lacks the files of older commits.
    fetch("--depth=1");
  }
  gitIn(folder, "reset", "--quiet", "--hard");
}
