// The newest code of work that is under way, as others may build on it.
import type { Solution } from "../election/election.ts";
import { latestPatch } from "../election/when-the-vote-ends.ts";
import type { Sha } from "../kernel.ts";
import type { Edit } from "../patch/edit.ts";
import { isSingle } from "../pull-request/state.ts";
import { combineEdits } from "../red-flags/test-and-protected-paths.ts";
import type { Run } from "../run/state.ts";
import { countElection } from "../run/unit/count.ts";
import type { Foundation, Stack } from "./events.ts";
import { mayWorkAhead, stackOf } from "./stack.ts";
import { isAhead } from "./waiting.ts";

export const commitAlone = (onto: Sha): Stack => ({ onto, patches: [] });

export const editsOf = ({ edits, suite }: Solution): readonly Edit[] =>
  combineEdits(edits, suite?.edits ?? []);

/** The code with the newest patch of unit `j`; null while it has none that is likely to stay. */
export function stackAfter(run: Run, j: number): Stack | null {
  const state = run.units[j];
  if (!state || state.takeover) return null;
  const { phase } = state;
  if (phase.kind === "merged") return commitAlone(isSingle(run) ? phase.head : phase.commit);
  if (phase.kind === "elected" && phase.push) return commitAlone(phase.push.head);
  if (!mayWorkAhead(run.plan.units[j]) || state.manual) return null;
  const own = stackOf(run, j);
  if (phase.kind === "voting") {
    const patch = latestPatch(phase.election)?.patch ?? onlySolutionOf(run, j);
    return patch ? withPatch(own ?? commitAlone(phase.onto), editsOf(patch)) : null;
  }
  if (phase.kind !== "elected" || !phase.won) return null;
  const edits = combineEdits(phase.won.code, phase.won.tests);
  if (phase.verifiedOnto) return withPatch(commitAlone(phase.verifiedOnto), edits);
  // Its turn has come, and only its verification shows whether it fits the run branch.
  if (own) return isAhead(run, j) ? withPatch(own, edits) : null;
  return state.best ? withPatch(commitAlone(state.best.onto), edits) : null;
}

const withPatch = (stack: Stack, edits: readonly Edit[]): Stack => ({
  ...stack,
  patches: [...stack.patches, edits],
});

/** Among different solutions, the examiner has to choose first. */
function onlySolutionOf(run: Run, j: number): Solution | undefined {
  const outcome = countElection(run, j)?.outcome;
  const task = outcome?.kind === "open" ? outcome.tasks[0] : undefined;
  const isCompared = task?.role === "examine" && task.purpose === "compare";
  return isCompared && task.versions.length === 1 ? task.versions[0] : undefined;
}

/** @param stack the code with the newest patch of unit `j`, which may be that of its child run. */
export function foundationOn(run: Run, j: number, stack: Stack): Foundation {
  const { phase, ahead, child } = run.units[j] ?? {};
  const built = phase?.kind === "elected" && (phase.push?.onto ?? phase.verifiedOnto);
  if (built) return { stack, head: built, units: [j] };
  if (ahead && stackOf(run, j)) return { stack, head: ahead.head, units: [j, ...ahead.units] };
  return { stack, head: child?.base ?? stack.onto, units: [j] };
}

/** Whether the work of unit `k` is in the foundation, or has ended without any. */
export function hasWorkOf(run: Run, { head, units }: Foundation, k: number): boolean {
  const { phase, skipped } = run.units[k] ?? {};
  if (skipped || units.includes(k)) return true;
  if (phase?.kind !== "merged") return false;
  // The newest heads come first, and the oldest are forgotten.
  const [merged, own] = [run.branch.heads.indexOf(phase.commit), run.branch.heads.indexOf(head)];
  return merged < 0 || (own >= 0 && own <= merged);
}
