// A unit's open points for those who judge it. Solvers get only the answers, with the issue.
import { openPrompts } from "../../core/text/templates.ts";
import type { OpenPoint } from "./model.ts";

const prompts = openPrompts("src/features/open-points/prompts.yaml");

/** The plan's likely reading is left out, because an agent would take that guess for a demand. */
export const pointForJudges = ({ topic, answer }: OpenPoint): string =>
  answer === undefined ? prompts("open", { topic }) : prompts("answered", { topic, answer });
