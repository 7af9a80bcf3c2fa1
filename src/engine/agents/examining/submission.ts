// What an examiner or a voter hands in with one answer, and the versions of the code that follow
// from it.
import { openNewOptions, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import type { Patch, Solution } from "../../../core/election/election.ts";
import { applyEdits, treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { WrittenClaims } from "../../../core/prompts/examine.ts";
import type { Tree } from "../../../core/tree.ts";
import { combineEdits } from "../../../core/red-flags/test-and-protected-paths.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { Correction } from "./confirm-faults.ts";
import type { ExaminedWork } from "./examined-work.ts";

/** The agent took one version of the patch, may have corrected it, and wrote claims about it. */
export interface Submission<P extends Patch = Solution> {
  readonly taken: Solution;
  /** The version that it took, with its own edits. */
  readonly patch: P;
  readonly written: WrittenClaims;
}

/** A submission with its code: `before` is the version that was taken, and `after` the patch. */
export type AppliedSubmission = Submission & Correction;

export function applySubmission(submission: Submission, work: ExaminedWork): AppliedSubmission {
  const { taken, patch, written } = submission;
  const { tree, demands } = work;
  const withTests = ({ edits, suite }: Solution) =>
    codeAfter(tree, combineEdits(edits, suite?.edits ?? []));
  const newOptionIn = openNewOptions(tree, demands, patch.diff);
  return {
    ...submission,
    before: codeAfter(tree, taken.edits),
    after: codeAfter(tree, patch.edits),
    isCorrected: changesBetween(withTests(taken), withTests(patch)).length > 0,
    lifted: written.lifted ?? [],
    usesNewOption: ({ input, script }) =>
      newOptionIn([...setupFor(input, script), input].join("\n")) !== undefined,
  };
}

/** Edits that do not apply leave the code as it is. */
export const codeAfter = (tree: Tree, edits: readonly Edit[]): Tree =>
  applyEdits(tree, edits).ok ? treeAfterEdits(tree, edits) : tree;

/** The last examination of the version that was taken, also if that was in an earlier election. */
export const previousExamination = ({ taken }: Submission<Patch>, { shown }: ExaminedWork) =>
  taken.examination ?? shown?.examined;
