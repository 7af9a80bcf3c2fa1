// How much a change takes away or adds.
import { withMoves } from "../patch/move.ts";
import { changedLines } from "../patch/diff.ts";
import { textAt } from "../tree.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { codeAfter, codeBefore } from "./changed-code.ts";
import { outdatedIn } from "./outdated.ts";

const linesMin = 20;
const shareMin = 0.3;
const halvedMin = 0.5;
const removing = /\b(?:remov|delet|drop|simplif|replac|extract|mov|split|shorten)\w*/i;

export const shrink: RedFlag = {
  id: "shrink",
  severity: "spoil",
  minimum: "off",
  rule: "a file of 20 lines or more shrinks to under 30 %, though no removal is asked for",
  explain: "The answer dropped most of the old text; another one was drawn.",
  fix: "Keep what the task does not ask you to remove.",
  raised: (reading) => shrunk(reading, 0, shareMin),
};

export const halved: RedFlag = {
  id: "halved",
  severity: "warn",
  minimum: "off",
  rule: "a file of 20 lines or more shrinks to 30 to 50 %, though no removal is asked for",
  explain: "The change drops more than half of the old text.",
  raised: (reading) => shrunk(reading, shareMin, halvedMin),
};

/** A sentence when the share that is left lies between the two, both of lines and of code. */
function shrunk(reading: Reading, from: number, to: number): string | null {
  const { task, path, oldText, newText } = reading;
  if (!reading.after.has(path)) return null;
  if (reading.role === "tests" && outdatedIn(reading.oldParsed, reading.outdated).length > 0) {
    return null;
  }
  const before = oldText.split("\n").length;
  const after = newText.split("\n").length;
  const code = bare(codeBefore(reading));
  // Another layout has other lines, and the same code.
  const share = Math.max(after / before, code === 0 ? 0 : bare(codeAfter(reading)) / code);
  if (before < linesMin || share < from || share >= to) return null;
  return removing.test(task) || isMoved(reading) ? null : `${before} lines became ${after}`;
}

/** Whether most of the old lines are still there, in any of the changed files. */
function isMoved({ changes, after, oldText }: Reading): boolean {
  const lines = (text: string) =>
    text
      .split("\n")
      .map((line) => line.trim())
      .filter((line) => /\w/.test(line));
  const kept = new Set(changes.flatMap(({ path }) => lines(textAt(after, path) ?? "")));
  const old = [...new Set(lines(oldText))];
  return old.filter((line) => kept.has(line)).length > old.length * halvedMin;
}

const bare = (code: string): number => code.replace(/\s+/g, "").length;

export const large: RedFlag = {
  id: "large",
  severity: "warn",
  minimum: "off",
  rule:
    "an answer changes more than 800 lines; with limits.patchLinesMax, more than that, " +
    "and then the default is person, as it is for a diff too long for ballots",
  explain: "The change turned out larger than a unit is planned to be.",
  raised({ path, before, changes, moves, patchLinesMax: max, isCut }) {
    if (isCut && path === changes[0]?.path)
      return { said: "ballots read only a part of the diff", isWholeChange: true };
    // The whole change is counted, once.
    const lines = path === changes[0]?.path ? changedLines(withMoves(before, moves), changes) : 0;
    const where = changes.length > 1 ? `${path} and ${changes.length - 1} more` : path;
    if (lines <= max) return null;
    const said = `${where}: ${lines} lines changed, and a unit is planned for up to ${max}`;
    return { said, isWholeChange: true };
  },
};
