// Which contracts bind a unit's code.
import type { Requirement } from "../../../core/brief/requirement.ts";
import type { Contract } from "../model/contract.ts";
import { contractText } from "../model/contract-text.ts";
import { digest } from "../../../core/digest.ts";
import type { Run } from "../../../core/run/state.ts";
import { builtOn } from "../../modules/run/upstream.ts";

export type Contracted = Requirement & { readonly contract: Contract };

export const hasContract = (one: Requirement): one is Contracted => one.contract !== undefined;

/** Results are kept under it, so that none is shown for a contract that was changed since. */
export const contractKey = ({ id, contract }: Contracted): string =>
  `${id} ${digest(contractText(contract)).slice(0, 12)}`;

/**
 * A contract binds the last of the units that meet its requirement, and every unit after that. That
 * of a `stays` binds each of its units.
 */
export function contractsOf(run: Run, i: number): readonly Contracted[] {
  const { requirements, plan } = run;
  const isPresent = builtOn(run, i);
  return requirements.filter(hasContract).filter(({ id, kind }) => {
    const serving = plan.units.flatMap((unit, j) => (unit.requirements.includes(id) ? [j] : []));
    if (kind === "stays" && serving.includes(i)) return true;
    return serving.length > 0 && serving.every((j) => j === i || isPresent(j));
  });
}

/** A requirement of part `i` for its child run: without a contract that needs other parts. */
export function handedDown(run: Run, i: number, requirement: Requirement): Requirement {
  const { contract, contractNote: _note, ...rest } = requirement;
  return !contract || contractsOf(run, i).some((one) => one === requirement) ? requirement : rest;
}
