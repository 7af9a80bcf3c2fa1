// The files that a commit or a branch changes, as far as git can tell.
import { spawnSync } from "node:child_process";

export interface Changes {
  /** What was compared, in words. */
  readonly since: string;
  /** How much each changed file counts. */
  readonly weights: ReadonlyMap<string, number>;
  /** Differs from commit to commit, and without git from day to day. */
  readonly turn: string;
}

const commitsMax = 20;

/**
 * Compares the working tree with `base`, or else with the branch's upstream. A fresh clone differs
 * from neither, and does not know how many commits are new, so older ones count less and less.
 */
export function readChanges(folder: string, base: string | undefined): Changes {
  const git = (...args: readonly string[]): readonly string[] => {
    const { status, stdout } = spawnSync("git", args, { cwd: folder, encoding: "utf8" });
    return status === 0 ? stdout.split(args.includes("-z") ? "\0" : "\n").filter(Boolean) : [];
  };
  const differing = (...commits: readonly string[]) =>
    git("diff", "-z", "--name-only", "--no-renames", ...commits).filter(isCode);
  const untracked = git("ls-files", "-z", "--others", "--exclude-standard").filter(isCode);
  const [turn = new Date().toDateString()] = git("rev-parse", "HEAD");

  const [shared] = git("merge-base", "--end-of-options", base || "@{upstream}", "HEAD");
  const own = shared === undefined ? [] : [...differing(shared), ...untracked];
  if (shared !== undefined && own.length > 0) {
    return { since: `since ${shared.slice(0, 8)}`, weights: weigh([own]), turn };
  }
  const commits = git("rev-list", "--first-parent", "--min-parents=1", `-${commitsMax}`, "HEAD");
  const steps = [
    [...differing("HEAD"), ...untracked],
    ...commits.map((commit) => differing(`${commit}^`, commit)),
  ];
  const since = commits.length > 0 ? `in the last ${commits.length} commits` : "without a base";
  return { since, weights: weigh(steps.filter((files) => files.length > 0)), turn };
}

/** `npm test` checks the documents. */
const isCode = (path: string): boolean => !/^docs\/|^(?!src\/|sample\/).*\.md$/u.test(path);

/** @param steps the files of each change, the newest first. */
function weigh(steps: readonly (readonly string[])[]): ReadonlyMap<string, number> {
  const weights = new Map<string, number>();
  for (const [age, files] of steps.entries()) {
    const share = 1 / (age + 1) ** 2 / files.length;
    for (const file of files) weights.set(file, (weights.get(file) ?? 0) + share);
  }
  return weights;
}
