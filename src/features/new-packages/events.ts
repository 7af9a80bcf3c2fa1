// The action that prepares the files of a unit. Units keep its event, so that is in model.ts.
import type { UnitAttempt } from "../../core/election/election.ts";
import type { Sha } from "../../core/kernel.ts";

export const packageActionRows = {
  /** Writes the files that a unit gets from Quorum: manifests with its approved packages. */
  prepareFiles: {
    name: "Adding the approved packages",
    key: (a: UnitAttempt & { onto: Sha }) => `prepareFiles/${a.unit}/${a.attempt}/${a.onto}`,
    lane: () => "prepareFiles",
    access: "compute",
    flush: true,
    events: ["filesPrepared"],
  },
} as const;
