// The event and the action with which a run loads its specification.
import type { Instant } from "../../core/kernel.ts";
import type { Specification } from "./model/section.ts";

export interface SpecLoaded {
  readonly kind: "specLoaded";
  readonly at: Instant;
  /** Null where the documents that the issue mentions do not exist. */
  readonly spec: Specification | null;
}

export const specificationActionRows = {
  /** Cuts the documents that the issue points to into sections, or refuses them. */
  loadSpec: {
    name: "Loading the specification",
    key: () => "loadSpec",
    access: "read",
    events: ["specLoaded", "failed"],
  },
} as const;
