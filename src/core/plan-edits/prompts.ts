// What agents are told when a person has rejected a brief or edited its plan.
import { openPrompts } from "../text/templates.ts";

const prompts = openPrompts("src/core/plan-edits/prompts.yaml");

export const rejectedBriefRule = prompts("rejectedRule");

export const splitUnitRule = prompts("splitRule");

export const droppedUnitText = (title: string): string => prompts("dropped", { title });
