// A unit's open points for those who judge it. Solvers get only the answers, with the issue.
import { openPrompts } from "../text/templates.ts";
import { optionLetter } from "../decisions/model.ts";
import type { OpenPoint } from "./model.ts";

const prompts = openPrompts("src/core/open-points/prompts.yaml");

/**
 * Unless a person has approved it, no reading is called likely: an agent would take that guess for
 * a demand.
 * @param isNumbered a person knows the point by its number, and its readings by their letters.
 */
export function pointForJudges(point: OpenPoint, isNumbered: boolean): string {
  const { number, topic, options, answer, isApproved } = point;
  if (isApproved && answer && answer === options[0])
    return prompts("approved", { number, topic, answer });
  if (answer !== undefined) return prompts("answered", { topic, answer });
  if (!isNumbered) return prompts("open", { topic });
  const readings = options.map((one, n) => `\n  ${number}${optionLetter(n)}: ${one}`).join("");
  return `${prompts("numbered", { number, topic })}${readings}`;
}
