// A unit's open points for those who judge it. Solvers get only the answers, with the issue.
import { openPrompts } from "../../core/text/templates.ts";
import type { OpenPoint } from "./model.ts";

const prompts = openPrompts("src/features/open-points/prompts.yaml");

export function pointForJudges({ topic, options: [likely], answer }: OpenPoint): string {
  if (answer !== undefined) return prompts("answered", { topic, answer });
  return likely === undefined ? prompts("open", { topic }) : prompts("shown", { topic, likely });
}
