// What provers mean for a run: which units only write proofs, and what has been proved.
import { codePathsOf, type Unit } from "../../core/brief/brief.ts";
import type { ElectionRules } from "../../core/election/decide.ts";
import { hasProvers, type Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { holdsProofs } from "./model/prover.ts";
import { proversOf } from "./model/provers.ts";
import { goalRefs, type ProverResult } from "./model/verdict.ts";

/** Whether a unit is planned to change nothing but provers' files. */
export function isProofUnit(started: Started, unit: Unit): boolean {
  if (!hasProvers(started)) return false;
  const [provers, paths] = [proversOf(started.config), codePathsOf(unit)];
  return paths.length > 0 && paths.every((path) => holdsProofs(provers, path));
}

/** A unit of proofs that names its theorems needs one accepted answer: a second adds nothing. */
export const isDecidedByProver = (started: Started, unit: Unit): boolean =>
  isProofUnit(started, unit) && goalRefs(proversOf(started.config), unit.files).length > 0;

/** How the election of a unit of proofs differs; nothing for other units. */
export function proofRules({ started, rule }: Run, unit: Unit): Partial<ElectionRules> {
  if (!isProofUnit(started, unit)) return {};
  const first = { ...rule, unanimous: 1, lead: 1, strataMin: 1, weighted: false };
  return {
    testAuthors: 0,
    withTests: false,
    ...(isDecidedByProver(started, unit) && { rule: first }),
  };
}

/** The provers' results on a unit's verified tree. */
export const proverResultsOf = ({ phase }: UnitState): readonly ProverResult[] =>
  ("proof" in phase && phase.proof?.provers) || [];

/** The names of the theorems that the run's merged units have proved. */
export const provedBy = ({ units }: Run): readonly string[] =>
  units
    .filter(({ phase }) => phase.kind === "merged")
    .flatMap(proverResultsOf)
    .flatMap(({ proved }) => proved.map(({ name }) => name));
