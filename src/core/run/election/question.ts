// The question that a run has for a person, and what their answer does.
import { answerTo, type Question } from "../../brief/brief.ts";
import { lastNumber } from "../../brief/plan.ts";
import type { EventOf } from "../event.ts";
import type { Run } from "../state.ts";
import { retried } from "../unit/transitions.ts";
import { withUnitRevised, revised } from "../unit/plan.ts";

/** The question that the next answer is for; `unit` is null for the run's own. One at a time. */
export function questionOf(
  run: Run,
): { readonly unit: number | null; readonly question: Question } | null {
  const { phase } = run;
  if (phase.kind === "blocked" && phase.question) return { unit: null, question: phase.question };
  if (phase.kind !== "units") return null;
  const asking = run.active.flatMap((unit) => {
    const own = run.units[unit]?.phase;
    return own?.kind === "blocked" && own.question ? [{ unit, question: own.question }] : [];
  });
  return asking[0] ?? null;
}

/**
 * The answer becomes part of the issue for all later agents, and a requirement of the unit that
 * asked. An answer to no question changes nothing.
 */
export function chosen(run: Run, { by, text, unit }: EventOf<"chosen">): Run {
  const own = unit === null ? run.phase : run.units[unit]?.phase;
  const question = own?.kind === "blocked" ? own.question : null;
  const answer = question && answerTo(question, text);
  if (!question || answer === null) return run;
  const decision = { by: by.login, question: question.text, answer };
  const after = revised({ ...run, decisions: [...run.decisions, decision] });
  if (unit === null)
    return run.phase.kind === "blocked" ? { ...after, phase: run.phase.resume } : run;
  const id = `R${lastNumber(run.requirements) + 1}`;
  const says = `${question.text} Decided by ${by.login}: ${answer}`;
  const plain = { kind: "must", example: null, read: false, measure: null } as const;
  const requirements = [...run.requirements, { ...plain, id, says, quote: answer }];
  const units = run.plan.units.map((one, i) =>
    i === unit ? { ...one, requirements: [...one.requirements, id] } : one,
  );
  return withUnitRevised({ ...after, requirements, plan: { units } }, unit, retried);
}
