// The events of a merge that GitHub defers.
import type { Deferral } from "../gate/branch-rules.ts";
import type { Instant, Sha } from "../kernel.ts";

interface OfUnit {
  readonly at: Instant;
  readonly unit: number;
}

export type DeferralEvent =
  | (OfUnit & Deferral & { readonly kind: "mergeDeferred"; readonly head: Sha })
  /** The branch's rules are satisfied now, or the pull request has left the merge queue. */
  | (OfUnit & { readonly kind: "mergeResumed" });
