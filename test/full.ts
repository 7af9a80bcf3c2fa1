// What `.ci/run --full` tests beyond `.ci/run`: every combination, and the tests that take longest.
import { spawnSync } from "node:child_process";

export const isFull = process.env["TEST_FULL"] === "1";

let turn: number | undefined;

/**
 * All items in a full run. Otherwise `count` of them, which differ from commit to commit.
 * @param offset tells callers apart, so that together they cover as many items as they can.
 */
export function inRotation<T>(items: readonly T[], offset: number, count = 1): readonly T[] {
  if (isFull) return items;
  turn ??= Number.parseInt(askGit("rev-parse", "HEAD")?.slice(0, 6) ?? "0", 16);
  const first = (turn + offset * count) % items.length;
  return [...items, ...items].slice(first, first + count);
}

/** Tells whether a file changed in the last 20 commits or since. Without that history, all did. */
export function recentChanges(): (path: string) => boolean {
  const changed = askGit("diff", "--name-only", "HEAD~20")?.split("\n");
  const added = askGit("ls-files", "--others", "--exclude-standard")?.split("\n") ?? [];
  return (path) => !changed || changed.includes(path) || added.includes(path);
}

function askGit(...args: readonly string[]): string | null {
  const { status, stdout } = spawnSync("git", args, { encoding: "utf8" });
  return status === 0 ? stdout : null;
}
