// What provers mean for a run: which units only write proofs, and what has been proved.
import { codePathsOf, type Unit } from "../../core/brief/brief.ts";
import type { ElectionRules } from "../../core/election/decide.ts";
import { plannedUnitCount } from "../../core/pull-request/state.ts";
import type { Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { holdsProofs } from "./model/prover.ts";
import { proversOf } from "./model/provers.ts";
import { goalRefs, type ProverResult } from "./model/verdict.ts";

export const hasProvers = ({ config }: Started): boolean =>
  Object.keys(config.provers ?? {}).length > 0;

/** No test command works, so only proofs and documentation can be changed. */
export const onlyProves = (run: Run): boolean => run.proverLines !== undefined;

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

/** A unit that a person merged before the gate had passed it. Amendments have no gate. */
export const hasUngatedUnit = (run: Run): boolean =>
  run.units
    .slice(0, plannedUnitCount(run))
    .some(
      ({ phase, skipped, gatePosted }) =>
        phase.kind === "merged" && !skipped && gatePosted !== `${phase.head}:success`,
    );

/** People have changed the run branch, so the units' evidence says nothing about its head. */
export const hasUngatedWork = (run: Run): boolean =>
  run.branch.foreign.length > 0 || hasUngatedUnit(run);

export const lacksProverReport = (run: Run): boolean =>
  hasProvers(run.started) && hasUngatedWork(run);
