// How an agent is shown several versions of one change.
import { letterOf } from "../../../core/brief/brief.ts";
import {
  foldMovedBlocks,
  isBuildOutput,
  isBundle,
  leftOutText,
  numberedDiff,
} from "../../../core/comparison/readable-diff.ts";
import type { Patch, Solution } from "../../../core/election/election.ts";
import type { ChangedRow } from "../../../core/election/examination.ts";
import { without } from "../../../core/kernel.ts";
import { movesIn, movesText, treeAfterEdits, withMoves } from "../../../core/patch/apply.ts";
import { editsBetween } from "../../../core/patch/between.ts";
import { copiedIn } from "../../../core/patch/generated-files.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { combineEdits, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { withChanges, type Change, type Tree } from "../../../core/tree.ts";
import { regeneratedIn } from "../../../features/generated-files/model.ts";
import { changesBetween } from "../../tree/merge.ts";

/** Room for twice the lines that a unit is planned to have. */
export const diffCharsMax = 120_000;

/** For an agent with a shell whose job is not to read the whole patch. */
export const glanceCharsMax = 24_000;

/** The start of a diff, and the files that an agent must read in its workspace instead. */
export function startOfDiff(diff: string, charsMax: number): string {
  if (diff.length <= charsMax) return diff;
  const files = [...diff.matchAll(/^\+\+\+ b\/(.*)/gmu)];
  const first = files.findLastIndex(({ index }) => index < charsMax);
  const rest = files.slice(Math.max(first, 0)).map(([, path]) => path);
  const names = clipText(rest.join(", "), 1000);
  return `${clipText(diff, charsMax)}${names && `\nNot shown, or only in part: ${names}`}`;
}

/**
 * A diff that is too long has its moved code folded. One large file, such as a lockfile, must not
 * push the others out, so it comes last.
 */
export function orderedDiff(tree: Tree, changes: readonly Change[]): string {
  const whole = numberedDiff(tree, changes);
  if (whole.length <= diffCharsMax) return whole;
  const files = changes.map((one) => numberedDiff(tree, [one]));
  return foldMovedBlocks(files.toSorted((a, b) => a.length - b.length).join("\n"));
}

/** What a version's author wrote, and the generated files that a reader is spared. */
function readableParts({ edits, generation }: Patch, base: Tree) {
  const after = treeAfterEdits(base, edits);
  const moves = movesIn(edits, base, after);
  const before = withMoves(base, moves);
  const all = changesBetween(before, after);
  const [made, copied] = [new Set(regeneratedIn(generation)), new Set(copiedIn(generation))];
  // Readers judge rewritten snapshots, and the generator's output where that is the whole change.
  const isOnlyMade = all.every(({ path }) => made.has(path));
  const isSpared = (one: Change): boolean =>
    copied.has(one.path) ||
    (isOnlyMade ? isBundle(base, one) : made.has(one.path) || isBuildOutput(base, one));
  const shown = all.filter((one) => isTestPath(one.path, base) || !isSpared(one));
  const spared = without(all, shown).map(({ path }) => path);
  const diff = movesText(moves) + orderedDiff(before, shown);
  return { tree: withChanges(before, shown), diff, spared };
}

/**
 * Every version under its letter. Solutions of one unit are often nearly equal, so one is shown as
 * what it changes in an earlier one wherever that is shorter than its own diff.
 */
export function versionSections(versions: readonly Patch[], base: Tree): readonly Section[] {
  const whole: { readonly letter: string; readonly tree: Tree }[] = [];
  return versions.map((version, i): Section => {
    const [letter, { tree, diff, spared }] = [letterOf(i), readableParts(version, base)];
    const textOf = (shown: string) => clipText(shown, diffCharsMax) + leftOutText(spared);
    const [nearest] = whole
      .map((one) => ({ ...one, diff: orderedDiff(one.tree, changesBetween(one.tree, tree)) }))
      .toSorted((a, b) => a.diff.length - b.diff.length);
    if (nearest && nearest.diff !== "" && nearest.diff.length < diff.length) {
      return [`version ${letter}, as a diff from version ${nearest.letter}`, textOf(nearest.diff)];
    }
    whole.push({ letter, tree });
    return [`version ${letter}`, textOf(diff)];
  });
}

/** The base with a version's code and tests. */
export const wholeTreeOf = (base: Tree, { edits, suite }: Solution): Tree =>
  treeAfterEdits(base, combineEdits(edits, suite?.edits ?? []));

/** What correctors have changed, in code and tests, since the patch was `before`. */
export function correctionSection(before: Tree, patch: Solution, base: Tree): Section {
  const edits = editsBetween(before, wholeTreeOf(base, patch));
  const diff = versionSections([{ ...patch, edits }], before)[0]?.[1];
  return ["the correction", diff || "Nothing was changed."];
}

export const testFilesText = ({ suite }: Solution): string =>
  [...new Set(suite?.edits.map(({ path }) => path))].join(", ");

export const changedRowText = ({
  input,
  today,
  after,
}: Pick<ChangedRow, "input" | "today" | "after">): string =>
  [
    clipText(input, 300),
    `  today: ${clipAround(today, [after], 160)}`,
    `  now: ${clipAround(after, [today], 160)}`,
  ].join("\n");
