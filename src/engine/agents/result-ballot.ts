// A ballot on results, in a run or in a vote, and how it is shown the versions.
import { letterOf } from "../../core/brief/brief.ts";
import { openNewOptions, setupFor } from "../../core/comparison/pasteable-calls.ts";
import {
  isBuildOutput,
  isBundle,
  leftOutText,
  numberedDiff,
} from "../../core/comparison/readable-diff.ts";
import type { Answer, Patch, TaskOf } from "../../core/election/election.ts";
import { movesIn, movesText, treeAfterEdits, withMoves } from "../../core/patch/apply.ts";
import {
  askResultBallot,
  markRepeats,
  numberFindings,
  objectToRivals,
  readResultBallot,
} from "../../core/prompts/ballot.ts";
import type { Section } from "../../core/prompts/question.ts";
import type { HandedAnswer } from "../../core/prompts/tools.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { clipText } from "../../core/text/clip.ts";
import { withChanges, type Change, type Tree } from "../../core/tree.ts";
import { regeneratedIn } from "../../features/generated-files/model.ts";
import { changesBetween } from "../tree/merge.ts";
import { refuseMalformed, type CheckedAnswer } from "./conversation.ts";

/** Room for twice the lines that a unit is planned to have. */
const diffCharsMax = 120_000;

/** What a version's author wrote, and the generated files that a reader is spared. */
function readableParts({ edits, generation }: Patch, base: Tree) {
  const after = treeAfterEdits(base, edits);
  const moves = movesIn(edits, base, after);
  const before = withMoves(base, moves);
  const all = changesBetween(before, after);
  const made = regeneratedIn(generation);
  // Ballots judge rewritten snapshots, and the generator's output where that is the whole change.
  const isOnlyMade = all.every(({ path }) => made.includes(path));
  const isSpared = (one: Change): boolean =>
    isOnlyMade ? isBundle(base, one) : made.includes(one.path) || isBuildOutput(base, one);
  const shown = all.filter((one) => isTestPath(one.path, base) || !isSpared(one));
  const spared = all.flatMap((one) => (shown.includes(one) ? [] : one.path));
  const diff = movesText(moves) + numberedDiff(before, shown);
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
      .map((one) => ({ ...one, diff: numberedDiff(one.tree, changesBetween(one.tree, tree)) }))
      .toSorted((a, b) => a.diff.length - b.diff.length);
    if (nearest && nearest.diff !== "" && nearest.diff.length < diff.length) {
      return [`version ${letter}, as a diff from version ${nearest.letter}`, textOf(nearest.diff)];
    }
    whole.push({ letter, tree });
    return [`version ${letter}`, textOf(diff)];
  });
}

interface BallotTerms {
  readonly base: Tree;
  readonly issue: string;
  /** What the examples of a brief rely on. */
  readonly setup: string;
  /** All of the code is new. */
  readonly isNew: boolean;
}

/**
 * Every other ballot sees the versions in reverse, so that no place is favoured.
 * @param sections precede the versions.
 */
export function openResultBallot(
  given: TaskOf<"review">,
  sections: readonly Section[],
  terms: BallotTerms,
) {
  const { base, setup, isNew } = terms;
  const versions = given.n % 2 === 0 ? given.versions : given.versions.toReversed();
  const task = { ...given, versions, findings: numberFindings(given.findings) };
  const shown = { ...task, scripts: [setup, ...task.scripts] };
  const newOptions = newOptionsIn(shown, terms);
  const told = { isToldOfRivals: false };
  const all = [...sections, ...versionSections(versions, base)];
  return {
    task,
    asked: askResultBallot(all, shown, isNew, newOptions),
    memory: { told },
    check({ body }: HandedAnswer): CheckedAnswer<Answer> {
      const marks = readResultBallot(body, task.findings, newOptions);
      if (!marks.ok) return refuseMalformed(marks.error);
      const answer = { kind: "review", marks: markRepeats(marks.value, given.findings) } as const;
      // In new code, accepted results never divide the vote.
      const feedback = !isNew && !told.isToldOfRivals && objectToRivals(marks.value, task.findings);
      if (!feedback) return { answer };
      told.isToldOfRivals = true;
      return { answer, feedback };
    },
  };
}

/** By the id of a finding, the option of its call that the versions introduce. */
function newOptionsIn(
  { versions, scripts, findings }: TaskOf<"review">,
  { base, issue }: BallotTerms,
) {
  const diffs = versions.map(({ diff }) => diff).join("\n");
  const newOptionOf = openNewOptions(base, issue, diffs);
  const pairs = findings.flatMap((one) => {
    if (one.kind !== "result") return [];
    const setup = setupFor(one.input, scripts[one.script] ?? "");
    const option = newOptionOf([...setup, one.input].join("\n"));
    return option ? [[one.id, option] as const] : [];
  });
  return new Map(pairs);
}
