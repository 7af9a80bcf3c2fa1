// Which design notes bind a run's agents, and how a change to one reaches the other parts.
import type { Section } from "../../../core/prompts/question.ts";
import { designText, mergeDesign, type DesignNote } from "../model/design.ts";
import type { Plan } from "../../../core/brief/plan.ts";
import type { ChildView } from "../../child-runs/model.ts";
import type { Run } from "../../../core/run/state.ts";

export const designOf = ({ started, plan }: Run): readonly DesignNote[] =>
  mergeDesign(started.parent?.design, plan.design);

export const designSection = (run: Run): Section => [
  "design notes, which all units follow",
  designText(designOf(run)),
];

/** The plan with notes that were elected after its own. */
export const addDesign = (plan: Plan, notes: readonly DesignNote[] = []): Plan =>
  notes.length === 0 ? plan : { ...plan, design: mergeDesign(plan.design, notes) };

/** What the parent of a finished child run is told: those of its notes that the child replaced. */
export function replacedDesign({ started, plan }: Run): Pick<ChildView, "design"> {
  const given = new Set(started.parent?.design?.map(({ topic }) => topic));
  const design = plan.design?.filter(({ topic }) => given.has(topic)) ?? [];
  return design.length === 0 ? {} : { design };
}
