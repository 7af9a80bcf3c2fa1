// Tells a run that has work to do from one that only waits for people or CI.
import type { Instant } from "../kernel.ts";
import { actions, type Due } from "./action.ts";
import type { Run } from "./state.ts";

/**
 * Whether an action is a poll on a timer, which finds nothing new unless something happens on
 * GitHub first. A retry and the confirmation of passed checks are not.
 */
export function isRoutinePoll(run: Run, { action, key, due }: Due, now: Instant): boolean {
  if (actions[action.kind].access !== "poll" || due <= now || run.retries.has(key)) return false;
  if (action.kind === "pollBranch") return run.branchCi?.confirmAt === undefined;
  const phase = action.kind === "pollPull" ? run.units[action.unit]?.phase : null;
  return phase?.kind !== "elected" || phase.status?.confirmAt === undefined;
}
