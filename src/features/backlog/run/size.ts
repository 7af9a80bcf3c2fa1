// How large a backlog's pull request has grown, and when it takes no further issue.
import { stackAfter } from "../../../core/assembly-line/foundation.ts";
import { writtenText } from "../../../core/editor/run/series.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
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

/** A file's header, and the context around a change. */
const linesPerEdit = 10;

/** About what an issue under way will add, by its newest patches; null before the first. */
export function sizeUnderWay(child: Run): Size | null {
  const edits = child.units.flatMap((state, i) => {
    const won = winnerOf(state);
    return won ? [...won.code, ...won.tests] : (stackAfter(child, i)?.patches.at(-1) ?? []);
  });
  if (edits.length === 0) return null;
  const text = edits.map(writtenText).join("");
  return {
    lines: text.split("\n").length + edits.length * linesPerEdit,
    bytes: new TextEncoder().encode(text).length,
    files: new Set(edits.map(({ path }) => path)).size,
    commits: 2 * child.units.length,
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
  if (run.units.some(({ omission }) => omission?.isPostponed)) return true;
  const usual = usualSizeIn(run);
  const underWay = run.active.flatMap((i) => {
    const view = run.units[i]?.child?.view;
    return view?.result ? [] : (view?.size ?? usual);
  });
  const sizes = [...finishedSizes(run), ...underWay];
  if (sizes.length === 0) return false;
  return measures.some((measure) => {
    const next = Math.max(usual[measure], ...sizes.map((one) => one[measure]));
    return sumOf(sizes, measure) + next > shareMax * githubLimits[measure];
  });
}

/** Whether an issue that has just finished does not fit beside those before it, if any. */
export function overfillsMilestone(run: Run, size: Size): boolean {
  const finished = run.started.follows ? finishedSizes(run) : [];
  const isPast = (measure: keyof Size) =>
    sumOf([...finished, size], measure) > githubLimits[measure];
  return finished.length > 0 && measures.some(isPast);
}
