// Which contracts bind a unit, what the unit remembers of them, and how many wrong answers they
// caught.
import type { Requirement } from "../../../core/brief/brief.ts";
import { breachesOf } from "../../../core/election/breaches.ts";
import type { Breach } from "../../../core/election/election.ts";
import { digest } from "../../../core/kernel.ts";
import type { Event } from "../../../core/run/event.ts";
import { builtOn } from "../../../core/assembly-line/stack.ts";
import type { Run } from "../../../core/run/state.ts";
import { withUnit } from "../../../core/run/unit/plan.ts";
import { electedPhaseOf } from "../../../core/run/unit/state.ts";
import type { Contract } from "../model/contract.ts";
import type { ContractRecord } from "../model/event.ts";
import { contractText } from "../model/parse-and-write.ts";

const emptyRecord: ContractRecord = { held: [], breaches: [] };

export function recordBreaches(run: Run, event: Event, before: Run): Run {
  if (event.kind !== "answered" || event.unit === null) return run;
  const more = breachesOf(event.sample.answer);
  if (more.length === 0 || before.units[event.unit]?.attempt !== event.attempt) return run;
  return withUnit(run, event.unit, ({ contracts = emptyRecord, ...state }) => ({
    ...state,
    contracts: { ...contracts, breaches: [...contracts.breaches, ...more] },
  }));
}

/** Only a verification that has become the unit's evidence counts. */
export function recordCheckedContracts(run: Run, event: Event, before: Run): Run {
  if (event.kind !== "verified" || !event.contracts) return run;
  const [{ unit }, { held }] = [event, event.contracts];
  const [was, is] = [before, run].map(({ units }) => electedPhaseOf(units[unit])?.proof);
  if (!is || is === was) return run;
  return withUnit(run, unit, ({ contracts = emptyRecord, ...state }) => ({
    ...state,
    contracts: { ...contracts, held },
  }));
}

/**
 * Whether a contract binds an elected unit that its last verification did not run: a child run
 * gets only its own, and a person may have changed one for another unit.
 */
export function hasUncheckedContract(run: Run, i: number): boolean {
  const state = run.units[i];
  const isVerified = state?.phase.kind === "elected" && state.phase.proof !== null;
  const held = isVerified ? (state.contracts?.held ?? []) : [];
  return contractsOf(run, i).some((one) => held.every((it) => it.contract !== contractKey(one)));
}

/**
 * The answers to unit `i` that passed the existing tests and have a counter-example. Those of a
 * contract that a person has changed since are left out: they may have been right.
 */
export function breachesCaughtIn({ units, requirements }: Run, i: number): readonly Breach[] {
  const keys = requirements.filter(hasContract).map(contractKey);
  return (units[i]?.contracts?.breaches ?? []).filter(
    ({ contract, ran, passedTests }) => ran && passedTests && keys.includes(contract),
  );
}

// Which contracts bind a unit's code.

export type ContractedRequirement = Requirement & { readonly contract: Contract };

export const hasContract = (one: Requirement): one is ContractedRequirement =>
  one.contract !== undefined;

/** Results are kept under it, so that none is shown for a contract that was changed since. */
export const contractKey = ({ id, contract }: ContractedRequirement): string =>
  `${id} ${digest(contractText(contract)).slice(0, 12)}`;

/**
 * A contract binds the last of the units that meet its requirement, and every unit after that. That
 * of a `stays` binds each of its units.
 */
export function contractsOf(run: Run, i: number): readonly ContractedRequirement[] {
  const { requirements, plan } = run;
  const isPresent = builtOn(run, i);
  return requirements.filter(hasContract).filter(({ id, kind }) => {
    const serving = plan.units.flatMap((unit, j) => (unit.requirements.includes(id) ? [j] : []));
    if (kind === "stays" && serving.includes(i)) return true;
    return serving.length > 0 && serving.every((j) => j === i || isPresent(j));
  });
}

/** A requirement of part `i` for its child run: without a contract that needs other parts. */
export function requirementForChild(run: Run, i: number, requirement: Requirement): Requirement {
  const { contract, contractNote: _note, ...rest } = requirement;
  return !contract || contractsOf(run, i).some((one) => one === requirement) ? requirement : rest;
}
