// How large a backlog's pull request has grown, and when it takes no further issue.
import { diffOf } from "../../../core/patch/diff.ts";
import type { Run } from "../../../core/run/state.ts";
import { isSameEntry, type Change, type Tree } from "../../../core/tree.ts";
import type { Size } from "./event.ts";

/** GitHub shows no larger diff, and rebases no more commits. */
export const githubLimits: Size = { lines: 20_000, bytes: 1_000_000, files: 300, commits: 100 };

/** The rest is for the changes that reviewers ask for. */
const shareMax = 0.9;

const measures = ["lines", "bytes", "files", "commits"] as const;

const sizeBy = (value: (measure: keyof Size) => number): Size => ({
  lines: value("lines"),
  bytes: value("bytes"),
  files: value("files"),
  commits: value("commits"),
});

/**
 * What a finished issue adds to the pull request, at most.
 * @param before the run branch without it.
 */
export function sizeOfPart(child: Run, changes: readonly Change[], before: Tree, base: Tree): Size {
  const diff = diffOf(before, changes);
  return {
    lines: diff.split("\n").length,
    bytes: new TextEncoder().encode(diff).length,
    files: changes.filter(({ path }) => isSameEntry(before.get(path), base.get(path))).length,
    // A branch rule may demand a merge commit for each unit.
    commits: 2 * child.merged,
  };
}

const finishedSizes = ({ units }: Run): readonly Size[] =>
  units.flatMap(({ child, omission }) => (!omission && child?.view?.result?.size) || []);

const sumOf = (sizes: readonly Size[], measure: keyof Size): number =>
  sizes.reduce((sum, one) => sum + one[measure], 0);

/** The mean size of the finished issues or, before the first, that of the milestone before. */
export function usualSizeIn(run: Run): Size {
  const sizes = finishedSizes(run);
  if (sizes.length === 0) return run.started.milestone?.usualSize ?? sizeBy(() => 0);
  return sizeBy((measure) => Math.ceil(sumOf(sizes, measure) / sizes.length));
}

/** Whether one more issue, as large as the largest so far, could take it past a limit. */
export function isMilestoneFull(run: Run): boolean {
  if (!run.started.follows) return false;
  const finished = finishedSizes(run);
  const underWay = run.active.filter((i) => !run.units[i]?.child?.view?.result).length;
  if (finished.length + underWay === 0) return false;
  const usual = usualSizeIn(run);
  return measures.some((measure) => {
    const next = Math.max(usual[measure], ...finished.map((one) => one[measure]));
    const expected = sumOf(finished, measure) + underWay * usual[measure] + next;
    return expected > shareMax * githubLimits[measure];
  });
}
