// The question that a run has for a person, and what their answer does.
import { applyContractAnswer, contractAnswerProblem } from "../../features/contracts/run/edits.ts";
import { answerTo, highestIdNumber, type OpenQuestion } from "../brief/brief.ts";
import type { EventOf } from "./event.ts";
import { liveChildren, type Run } from "./state.ts";
import { applyChosenOption } from "./unit/attempts.ts";
import { markStatusStale, withUnitAndStatus } from "./unit/plan.ts";

/** The open questions of the run itself. */
export function ownQuestions({
  phase,
  started,
  active,
  units,
  plan,
}: Run): readonly OpenQuestion[] {
  const issue = started.issue.number;
  if (phase.kind === "blocked" && phase.question) {
    return [{ id: `Q${issue}-brief`, issue, unit: null, question: phase.question }];
  }
  if (phase.kind !== "units") return [];
  return active.flatMap((unit) => {
    const own = units[unit]?.phase;
    if (own?.kind !== "blocked" || !own.question) return [];
    return [{ id: `Q${issue}-${plan.units[unit]?.id}`, issue, unit, question: own.question }];
  });
}

/** The run's own question that an answer without an id is for. */
export function questionOf(run: Run): Pick<OpenQuestion, "unit" | "question"> | null {
  const [first] = ownQuestions(run);
  return first ? { unit: first.unit, question: first.question } : null;
}

/** Its own questions, then those of its descendants to which no answer is on its way. */
export function allQuestions(run: Run): readonly OpenQuestion[] {
  if (run.phase.kind !== "units" && run.phase.kind !== "blocked") return [];
  const below = liveChildren(run).flatMap(([, { view, outbox = [] }]) =>
    (view?.needs?.questions ?? []).filter(
      ({ issue, unit }) =>
        !outbox.some((one) => one.kind === "chosen" && one.issue === issue && one.unit === unit),
    ),
  );
  return [...ownQuestions(run), ...below];
}

/** Splits `Q12-u3 B` into the question with that id and the answer. No id means the first one. */
export function parseAddressedAnswer<Q extends OpenQuestion>(open: readonly Q[], reply: string) {
  const [prefix = "", id] = /^(Q\d+-(?:u\d+|brief)):?(?:\s+|$)/iu.exec(reply) ?? [];
  const asked = open.find((one) => !id || one.id.toLowerCase() === id.toLowerCase());
  return { id, asked, text: reply.slice(prefix.length) };
}

/** The command as it is recorded: with the issue and unit that asked, and without the id. */
export function routeAnswer(run: Run, event: EventOf<"chosen">): EventOf<"chosen"> {
  const { asked, text } = parseAddressedAnswer(allQuestions(run), event.text);
  const below = asked && asked.issue !== run.started.issue.number && { issue: asked.issue };
  return { ...event, text, unit: asked?.unit ?? null, ...below };
}

/**
 * The answer becomes part of the issue for all later agents, and a requirement of the unit that
 * asked. An answer to no question changes nothing.
 */
export function applyPersonsAnswer(run: Run, { by, text, unit }: EventOf<"chosen">): Run {
  const own = unit === null ? run.phase : run.units[unit]?.phase;
  const question = own?.kind === "blocked" ? own.question : null;
  const answer = question && answerTo(question, text);
  if (!question || answer === null || contractAnswerProblem(question, answer)) return run;
  const { setup } = question;
  const decision = { by: by.login, question: question.text, ...(setup && { setup }), answer };
  const after = markStatusStale({
    ...run,
    answeredQuestions: [...run.answeredQuestions, decision],
  });
  if (unit === null)
    return run.phase.kind === "blocked" ? { ...after, phase: run.phase.resume } : run;
  if (question.contract !== undefined) {
    return applyContractAnswer(after, unit, { requirement: question.contract, by, answer });
  }
  const id = `R${highestIdNumber(run.requirements) + 1}`;
  const says = `${question.text} Decided by ${by.login}: ${answer}`;
  const plain = { kind: "must", example: null, read: false, measure: null } as const;
  const requirements = [...run.requirements, { ...plain, id, says, quote: answer }];
  const units = run.plan.units.map((one, i) =>
    i === unit ? { ...one, requirements: [...one.requirements, id] } : one,
  );
  // Solutions are kept only for a listed option: free text may ask for what none of them has tried.
  const option = question.options.indexOf(answer);
  const plan = { ...run.plan, units };
  return withUnitAndStatus({ ...after, requirements, plan }, unit, (state, context) =>
    applyChosenOption(state, option, context),
  );
}
