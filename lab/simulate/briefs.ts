// The briefs that simulated agents propose, and their ballots on them.
import type { Brief, Requirement, Unit } from "../../src/core/brief/brief.ts";
import type { Answer } from "../../src/core/election/election.ts";
import { isPartOfPlan } from "../../src/core/run/started.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Problem } from "./plans.ts";

const requirement: Requirement = {
  id: "R1",
  kind: "must",
  says: "The file says right.",
  quote: "right",
  example: null,
  read: false,
  measure: null,
};

/** Asked for where the settings can measure it. */
export const numbered: Requirement = {
  ...requirement,
  id: "R2",
  says: "The file has few words.",
  measure: { metric: "words", op: "<=", value: 5 },
};

/** What the unit of a wrong brief does. */
export const firstOnly = "Write right, and leave out the other units.";

const question = { text: "Which word is meant?", options: ["right", "correct"] };

/** The brief of a run. Right ones differ in wording alone, by the number `n` of the proposal. */
export function briefFor(problem: Problem, run: Run, n: number, errs: boolean): Brief {
  const { parent, config } = run.started;
  const own = parent?.isBacklog && problem.plan.units.find(({ title }) => title === parent.title);
  const whole = (parent ? (problem.inner ?? problem.plan) : problem.plan).units;
  const all = own && !own.child ? [{ ...own, id: "u1", needs: [] }] : whole;
  if (problem.unclear && run.answeredQuestions.length === 0) return { kind: "question", question };
  if (all.length === 0) return { kind: "answer", reply: `It is in the manual (wording ${n}).` };
  const units = errs
    ? all.slice(0, 1).map((one) => ({ ...one, does: firstOnly }))
    : all.map((one) => (n === 0 ? one : { ...one, does: `${one.does} (wording ${n})` }));
  const requirements = "words" in config.measures ? [requirement, numbered] : [requirement];
  return { kind: "change", requirements: isPartOfPlan(run.started) ? [] : requirements, units };
}

/**
 * A new brief for one unit: a unit for each of its files. A wrong one sees nothing to do.
 * @param published a single unit that was pushed is never split, by real agents either.
 */
export function newBriefFor(old: Unit, published: boolean, errs: boolean): Brief {
  if (errs) return { kind: "holds", reply: "It says right already." };
  if (published) return { kind: "change", requirements: [], units: [old] };
  const units = old.files.map((file, i) => ({
    ...old,
    id: `u${i + 1}`,
    title: `Write ${file}`,
    needs: i === 0 ? [] : [`u${i}`],
    files: [file],
    tests: i === 0 ? old.tests : [`test/${file}`],
  }));
  return { kind: "change", requirements: [], units };
}

/** Approves every right brief; a ballot that errs approves the others. */
export const approvalOf = (briefs: readonly Brief[], errs: boolean): Answer => ({
  kind: "approval",
  briefs: briefs.map((brief) => {
    const wrong =
      brief.kind === "change" ? brief.units[0]?.does === firstOnly : brief.kind === "holds";
    const approved = wrong === errs;
    return { approved, covered: Number(approved), fault: approved ? "" : "it leaves work out" };
  }),
});
