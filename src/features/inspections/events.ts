// The events and the action with which a run answers review bots.
import type { Instant } from "../../core/kernel.ts";
import type { Remark } from "../../core/review-comments/prompts.ts";

export type InspectionEvent = { readonly at: Instant } & (
  | {
      readonly kind: "findingsRead";
      /** The id of the newest review by a bot. */
      readonly review: number;
      readonly findings: readonly Remark[];
    }
  | { readonly kind: "findingAnswered"; readonly unit: number; readonly nth: number }
);

export const inspectionActionRows = {
  /** Replies to a review bot's finding. */
  answerFinding: {
    name: "Replying to a review bot",
    key: (a: { unit: number; nth: number }) => `answerFinding/u${a.unit}/${a.nth}`,
    access: "write",
    events: ["findingAnswered"],
  },
} as const;
