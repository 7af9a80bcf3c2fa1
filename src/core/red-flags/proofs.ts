// Changes that would make a prover accept something other than a proof of the frozen statement.
import { newEscape, unfrozen } from "../../features/proofs/model/change.ts";
import type { Reading, RedFlag } from "./flag.ts";

const byAnyProver =
  (rule: typeof unfrozen) =>
  ({ provers = [], before, after, path }: Reading): string | null =>
    provers.flatMap((prover) => rule(prover, before, after, path) ?? [])[0] ?? null;

export const proofEscape: RedFlag = {
  id: "proof-escape",
  severity: "spoil",
  rule: "a prover's file gains a forbidden word such as `Admitted`, or a proof an unlisted axiom",
  explain: "The change assumes what it should prove.",
  fix: "Prove it instead.",
  raised: byAnyProver(newEscape),
};

export const proofFrozen: RedFlag = {
  id: "proof-frozen",
  severity: "spoil",
  rule: "a prover's statements, definitions, notations or settings change",
  explain: "The change alters what is to be proved. Only a commit to the base branch can do that.",
  fix: "Change only proofs.",
  raised: byAnyProver(unfrozen),
};
