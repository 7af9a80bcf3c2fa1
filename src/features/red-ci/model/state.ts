// What a run remembers of its remedies for red CI.
import type { Rewording } from "../../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../../core/kernel.ts";
import type { Diagnosis } from "./diagnosis.ts";
import type { Rerun } from "./failure-logs.ts";

export interface RedCiState {
  readonly reruns: readonly Rerun[];
  /** The titles and descriptions that were corrected for checks. */
  readonly rewordings: readonly Rewording[];
  /** What agents have said of checks, oldest first. */
  readonly diagnoses: readonly (Diagnosis & { readonly head: Sha })[];
}
