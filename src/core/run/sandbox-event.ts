// Facts about what was run in the sandbox for a unit: observations, verifications, measures.
import type { Checked } from "../../features/proofs/model/verdict.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { Reading } from "../../features/measurements/model.ts";
import type { Observation } from "../election/election.ts";
import type { PartRun } from "../verify/part.ts";
import type { ContractsChecked } from "../../features/contracts/model/event.ts";

export type SandboxEvent =
  /** The whole test suite was started once more. */
  | { readonly kind: "tested"; readonly at: Instant }
  /** A unit's elected code and tests were verified on a tree. */
  | {
      readonly kind: "verified";
      readonly at: Instant;
      readonly unit: number;
      readonly attempt: number;
      /** The commit that the tree was built on. */
      readonly onto: Sha;
      readonly verdict: "passed" | "failed" | "inconclusive";
      readonly because: string;
      readonly tests: number;
      /** With `passed`: names of the unit's own new tests, and how often each passed. */
      readonly own?: { readonly names: readonly string[]; readonly runs: number };
      /** The first tests that fail both on the base and with the unit. */
      readonly red?: readonly string[];
      /** With `passed`, where the whole suite is too long to run. */
      readonly part?: PartRun;
      /** With `failed`: only the whole suite shows the failure, so no try could have. */
      readonly missed?: true;
      /** With `passed`, where contracts bind the unit. */
      readonly contracts?: ContractsChecked;
      /** What each prover of the settings reported on this tree. */
      readonly provers?: readonly Checked[];
    }
  /** The settings' commands were run for the numbers that the unit must show, on its tree. */
  | {
      readonly kind: "measured";
      readonly at: Instant;
      readonly unit: number;
      readonly attempt: number;
      /** The commit that the tree was built on. */
      readonly onto: Sha;
      /** Digest of the tree that was measured; absent where it could not be built. */
      readonly tree?: string;
      readonly found: readonly Reading[];
    }
  /** The same on the finished run branch, before it is proposed to the base branch. */
  | {
      readonly kind: "lineMeasured";
      readonly at: Instant;
      readonly head: Sha;
      readonly found: readonly Reading[];
    }
  /** Scripts and tests were run on one version of a unit's code, or on today's. */
  | {
      readonly kind: "observed";
      readonly at: Instant;
      readonly unit: number;
      readonly attempt: number;
      readonly observation: Observation;
    };
