// The event and the action of a run that only checks a pull request.
import type { Instant } from "../../core/kernel.ts";
import type { HeldVote } from "../vote/model/result.ts";
import type { CheckResult } from "./model.ts";

/** A check or a vote has ended; without a result if that is no longer wanted. */
export interface Checked {
  readonly kind: "checked";
  readonly at: Instant;
  readonly result: CheckResult | null;
  readonly vote?: HeldVote;
}

export const checkActionRows = {
  /** Compares the head of a pull request with its merge base. */
  checkPull: {
    name: "Checking the pull request",
    key: () => "checkPull",
    access: "compute",
    callsModel: true,
    events: ["baseTested", "checked"],
  },
} as const;
