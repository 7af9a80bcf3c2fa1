// A contract about rounding, and answers that it refuses.
import { breachCause } from "../../../src/core/election/breaches.ts";
import type { Answer, Breach } from "../../../src/core/election/election.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Contract } from "../../../src/features/contracts/model/contract.ts";
import { readContract } from "../../../src/features/contracts/model/parse-and-write.ts";
import { contractKey } from "../../../src/features/contracts/run/record.ts";
import { requirement } from "../../core/run/answers.ts";

export function contractOf(text: string): Contract {
  const read = readContract(text);
  assert(read.ok, "the contract is in the form");
  return read.value;
}

export const roundText = `function: src/round.mjs#round
input x: integer -40..40
call: round(x / 2)
ensures: result === -round(-x / 2)`;

export const roundContract = contractOf(roundText);
export const contracted = { ...requirement("R1"), contract: roundContract };

export const breach = (more: Partial<Breach> = {}): Breach => ({
  requirement: "R1",
  contract: contractKey(contracted),
  ran: true,
  problem: "`round(-0.5)` gives `-0`, which breaks `ensures: result === -1`.",
  key: "wrong",
  passedTests: true,
  edits: [],
  ...more,
});

/** A sample that ends with an answer that the contract refuses. */
export const refusedBy = (one: Breach = breach()): Answer => ({
  kind: "spoiled",
  flag: "check",
  cause: breachCause(one),
  draft: "+wrong",
  breaches: [one],
});
