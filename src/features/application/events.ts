// The event and the action with which a run finds out how its application starts.
import type { Instant } from "../../core/kernel.ts";
import type { Search } from "./model.ts";

export interface ApplicationSought {
  readonly kind: "applicationSought";
  readonly at: Instant;
  readonly search: Search;
}

export const applicationActionRows = {
  /** Finds out how the application starts, and checks that a page loads. */
  findApplication: {
    name: "Finding out how the application starts",
    key: () => "findApplication",
    access: "compute",
    callsModel: true,
    events: ["applicationSought"],
  },
} as const;
