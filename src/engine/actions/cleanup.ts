// Closes the pull requests of a run whose issue was closed, and deletes those branches of a merged
// run that GitHub does not delete itself.
import { branchOf } from "../../core/pull-request/record.ts";
import { finalNumberOf, isSingle } from "../../core/pull-request/state.ts";
import { openPullsOf } from "../../core/run/cleanup.ts";
import { draftBranch, runBranch } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import { retryUntilLoaded } from "../journal/fold.ts";
import type { MergedBranch, Repository } from "../ports.ts";
import type { Performer, Runs } from "./context.ts";

export const closePulls: Performer<"closePulls"> = async (
  _,
  { run, loaded, github, runs, now },
) => {
  const { started, active, units } = run;
  for (const child of active.flatMap((i) => units[i]?.child?.run ?? [])) {
    // After a retry, nothing would resume a child run that is stopped here.
    if (loaded.run.phase.kind !== "stopped") break;
    const stop = { kind: "stopped", at: now(), by: started.by, closesPulls: true } as const;
    await retryUntilLoaded(() => runs.tell(child, stop));
  }
  // The list has those that a crash kept out of the journal, but may lack the newest.
  const listed = (await github.leftovers?.openPulls(started.run)) ?? [];
  const seen = [...new Set([...openPullsOf(run), ...listed])];
  const closed: number[] = [];
  for (const pull of seen) if (await closeUntouchedPull(github, pull)) closed.push(pull);
  return [{ kind: "pullsClosed", at: now(), seen, closed }];
};

export const deleteBranches: Performer<"deleteBranches"> = async (
  _,
  { run, github, runs, now },
) => {
  const { started, delivery: draft } = run;
  const final = finalNumberOf(run);
  // The setting may have been turned off since the run began.
  if ((await github.rules(started.base.branch)).deletesMerged) {
    const own = final && { name: runBranch(started), head: (await github.pull(final)).head };
    const ofUnits = isSingle(run) ? [] : await retryUntilLoaded(() => unitBranchesOf(run, runs));
    const replaced =
      draft?.standing === "closed" ? [{ name: draftBranch(started), head: draft.head }] : [];
    await github.leftovers?.deleteBranches([...ofUnits, ...replaced, ...(own ? [own] : [])]);
  }
  return [{ kind: "branchesDeleted", at: now() }];
};

/** The branches of merged units, with those of their child runs. */
const unitBranchesOf = (run: Run, runs: Runs): readonly MergedBranch[] =>
  run.units.flatMap(({ phase, pull, child }, i) => {
    if (phase.kind !== "merged" || pull === null) return [];
    const inner = child?.run ? runs.read(child.run) : null;
    const own = { name: branchOf(run, i), head: phase.head };
    return [...(inner ? unitBranchesOf(inner, runs) : []), own];
  });

/**
 * Closes a pull request of a closed issue. One with somebody else's commits stays open: an issue's
 * author can close the issue without any permission, and must not discard a maintainer's work that
 * way. Throws OutsideError.
 * @returns whether it is closed without a merge now.
 */
export async function closeUntouchedPull(github: Repository, number: number): Promise<boolean> {
  const { state, base, head } = await github.pull(number);
  if (state !== "open") return state === "closed";
  const target = base === undefined ? null : await github.head(base);
  if (target !== null && (await github.compare(target, head)).commits.length > 0) return false;
  await github.close(number);
  return true;
}
