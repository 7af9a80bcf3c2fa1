// Holds a unit's agents to the design of what they add, and a refactoring to changing nothing.
import type { Patch } from "../../core/election/election.ts";
import { digest } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { flaggedField, linesText } from "../../core/red-flags/flag.ts";
import { readsIssue } from "../../core/run/early-solutions.ts";
import type { AgentAssignment, UnitContext } from "../../engine/agents/assignment.ts";
import type { CheckedAnswer } from "../../engine/agents/conversation.ts";
import { failTry } from "../../engine/agents/patching.ts";
import { pilingFeedback } from "./prompts.ts";

/** Otherwise a plan has fixed the layout, or the unit adds no code. */
export const choosesLayout = ({ run, index, unit }: UnitContext): boolean =>
  readsIssue(run, index) && !unit.onlyTests;

/** Tells the examiner once if its patch piles code into one file. Its answer counts either way. */
export function withLayoutCheck(examiner: AgentAssignment, { tree }: UnitContext): AgentAssignment {
  const layout = { isTold: false };
  return {
    ...examiner,
    memory: { ...examiner.memory, layout },
    async check(reply) {
      const checked = await examiner.check(reply);
      if (checked.answer.kind !== "code" || layout.isTold) return checked;
      const feedback = pilingFeedback(tree, treeAfterEdits(tree, checked.answer.edits));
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
