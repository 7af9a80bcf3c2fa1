// What GitHub's advisory database knows against the packages that a unit adds.
import type { UnitState } from "../../../core/run/unit/state.ts";
import type { AdvisoryCheck } from "../model/prepared.ts";

export const advisoryChecks = (state: UnitState | undefined): readonly AdvisoryCheck[] =>
  state?.prepared?.advisories ?? [];

/** A known advisory makes the gate wait for a person. One that could not be checked does not. */
export const advisoryFlags = (state: UnitState | undefined): readonly string[] =>
  advisoryChecks(state).some(({ found }) => found.length > 0) ? ["advisory"] : [];
