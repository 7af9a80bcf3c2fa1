// What people changed in a backlog while it was built, as far as the run has compared it.
import { withFeatureState, type Run } from "../../../core/run/state.ts";

/** The backlog is then compared again before its final pull request is ready. */
export const forgetLateChanges = (run: Run): Run => withFeatureState(run, "backlog", undefined);
