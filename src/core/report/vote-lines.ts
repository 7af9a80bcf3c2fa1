// How a unit's winner was elected, for its pull request.
import { isDecidedByProver } from "../../features/proofs/run.ts";
import type { Run } from "../run/state.ts";
import { unitContext } from "../run/unit/plan.ts";
import { many, score, winnerOf } from "./numbers.ts";

export function voteLines(run: Run, i: number): readonly string[] {
  const won = winnerOf(run.units[i]);
  if (won === null || won.samples === 0) return [];
  const { unit, rules } = unitContext(run, i);
  if (isDecidedByProver(run.started, unit)) {
    const answers = many(won.samples, "answer");
    return [`- The first proof that the prover and the ballots accepted won, of ${answers}.`];
  }
  const { unanimous, lead } = rules.rule;
  return [
    `- Elected ${score(won)} from ${many(won.samples, "solution")} ` +
      `(${many(won.versions, "distinct version")}). Versions that behave alike vote together; ` +
      `winning takes ${unanimous} unanimous votes, or a lead of ${lead} after dissent.`,
    ...(won.repaired
      ? ["- The best version was fixed once after review, then checked again."]
      : []),
  ];
}
