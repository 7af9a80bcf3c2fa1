// What the journal says about contracts, and what a unit keeps of it.
import type { Breach } from "../../../core/election/election.ts";
import type { Contract, ContractHeld } from "./contract.ts";

/** A person set the contract of a requirement, or removed it (null). */
export interface ContractEdit {
  readonly kind: "contractEdited";
  readonly requirement: string;
  readonly contract: Contract | null;
}

/** What the contracts showed in a verification that passed. */
export interface ContractsChecked {
  /** `contract` is a `contractKey`. */
  readonly held: readonly { readonly contract: string; readonly result: ContractHeld }[];
}

/** What the contracts showed in all attempts at a unit. */
export interface ContractRecord extends ContractsChecked {
  readonly breaches: readonly Breach[];
}
