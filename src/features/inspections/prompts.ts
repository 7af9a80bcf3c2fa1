// What an inspection adds to the question of an agent.
import { extendQuestion, type AgentQuestion } from "../../core/prompts/question.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Remark } from "../../core/review-comments/prompts.ts";
import type { Inspection } from "./model.ts";

const prompts = openPrompts("src/features/inspections/prompts.yaml");

export const unshownText = prompts("unshown");

const findingText = ({ by, text, thread }: Remark, i: number): string =>
  [
    `Comment ${i + 1}, by ${by}, on ${thread?.path}${thread?.line ? ` line ${thread.line}` : ""}:`,
    thread?.hunk,
    text.replace(/^/gmu, "> "),
  ].join("\n");

/** @param answers whether the agent is the corrector who replies to the findings. */
export function askInspection(asked: AgentQuestion, inspection: Inspection, answers: boolean) {
  if (inspection.of === "merge") {
    const related = ["what the base branch changed meanwhile", inspection.related] as const;
    return extendQuestion(asked, [prompts("merge")], [related]);
  }
  const text = inspection.findings.map(findingText).join("\n\n");
  const rules = [prompts("findings"), answers ? prompts("tryFindings") : prompts("judgeFindings")];
  const form = answers ? `${prompts("findingsForm")}\n${asked.form}` : asked.form;
  return extendQuestion({ ...asked, form }, rules, [["findings of review bots", text]]);
}
