// Holds a unit's agents to the design of what they add.
import { treeAfterEdits } from "../../core/patch/apply.ts";
import { readsIssue } from "../../core/run/early-solutions.ts";
import type { AgentAssignment, UnitContext } from "../../engine/agents/assignment.ts";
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
