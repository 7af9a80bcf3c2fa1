// Holds a unit's agents to the design of what they add, and a refactoring to changing nothing.
import type { Patch, Review, Solution } from "../../core/election/election.ts";
import { digest } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import type { Instruction } from "../../core/prompts/code.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { flaggedField, linesText } from "../../core/red-flags/flag.ts";
import { readsIssue } from "../../core/run/early-solutions.ts";
import type { AgentAssignment, UnitContext } from "../../engine/agents/assignment.ts";
import type { CheckedAnswer } from "../../engine/agents/conversation.ts";
import { failTry } from "../../engine/agents/patching.ts";
import { changedRowText } from "../../engine/agents/examining/version-diffs.ts";
import { comparisonFeedback, comparisonRule, designRule, pilingFeedback } from "./prompts.ts";
import { isRearrangement } from "./run.ts";

/** Otherwise a plan has fixed the layout, or the unit adds no code. */
export const choosesLayout = ({ run, index, unit }: UnitContext): boolean =>
  readsIssue(run, index) && !unit.onlyTests;

const judgesLayout = ({ purpose }: Review, context: UnitContext): boolean =>
  purpose === "compare" && choosesLayout(context);

export function layoutInstructions(task: Review, context: UnitContext): readonly Instruction[] {
  if (judgesLayout(task, context)) return [designRule("examiner")];
  return task.purpose === "compare" && isRearrangement(context.run, context.index)
    ? [comparisonRule]
    : [];
}

function layoutFeedback(patch: Solution, task: Review, context: UnitContext) {
  const [{ tree }, comparison] = [context, patch.examination?.comparison];
  if (judgesLayout(task, context)) return pilingFeedback(tree, treeAfterEdits(tree, patch.edits));
  if (!comparison) return null;
  return comparisonFeedback(comparison, comparison.changed.map(changedRowText).join("\n"));
}

/**
 * Tells the examiner once if its patch piles code into one file, or if its rearrangement would be
 * left out. Its answer counts either way.
 */
export function withLayoutCheck(
  examiner: AgentAssignment,
  task: Review,
  context: UnitContext,
): AgentAssignment {
  if (!judgesLayout(task, context) && !isRearrangement(context.run, context.index)) return examiner;
  const layout = { isTold: false };
  return {
    ...examiner,
    memory: { ...examiner.memory, layout },
    async check(reply) {
      const checked = await examiner.check(reply);
      if (checked.answer.kind !== "code" || layout.isTold) return checked;
      const feedback = layoutFeedback(checked.answer, task, context);
      if (!feedback) return checked;
      layout.isTold = true;
      const problem = [checked.feedback?.problem ?? [], feedback.problem].flat().join("\n");
      return { ...checked, feedback: { ...feedback, ...checked.feedback, problem } };
    },
  };
}

/** A refactoring and the tests that it adapts, which are tried and elected as one. */
export const joinPatches = (code: Patch, tests: Patch): Patch => ({
  ...code,
  key: digest(code.key + tests.key),
  edits: [...code.edits, ...tests.edits],
  diff: code.diff + tests.diff,
  flags: [...new Set([...code.flags, ...tests.flags])],
  warned: [...new Set([...code.warned, ...tests.warned])],
  ...flaggedField(code.flagged, tests.flagged),
});

export function refuseFlaggedRefactoring(
  usual: CheckedAnswer,
  { unit }: UnitContext,
): CheckedAnswer {
  const { answer } = usual;
  if (unit.duty?.kind !== "refactoring" || answer.kind !== "code" || !answer.flags[0]) return usual;
  // The program is right without it, so it is not worth a person's review.
  const lines = answer.flags.map((id) => id + linesText(id, answer.flagged)).join("\n");
  const cause = `a refactoring may raise no red flag: ${answer.flags.join(", ")}`;
  return failTry(
    { ...spoilSample("check", cause), draft: answer.diff },
    `Avoid these red flags:\n${lines}`,
  );
}
