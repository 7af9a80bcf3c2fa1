// Ends what a run of format 1 left open, so that a new brief can take over. Every part of it can be
// repeated after a crash.
import { branchOf } from "../../core/pull-request/record.ts";
import { finalNumberOf } from "../../core/pull-request/state.ts";
import type { EventOf } from "../../core/run/event.ts";
import { runBranch } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import { childView } from "../../features/child-runs/report.ts";
import { childRunId } from "../../features/child-runs/run/parent.ts";
import type { PullState, Repository } from "../ports.ts";
import type { ActionContext, Performer, Runs } from "./context.ts";
import { adoptMerge } from "./outside-changes.ts";

const marker = "<!-- quorum:upgraded -->";
const reason =
  "Quorum was updated while this change was in progress, and the new version cannot finish it. " +
  "Merged units stay. The remaining work gets a new plan and new pull requests.";

/**
 * Closes the pull requests of unmerged units and ends their child runs. One that turns out merged
 * is recorded first, and the action is due again. Throws OutsideError when GitHub fails.
 */
export const upgradeRun: Performer<"upgrade"> = async (_, context) => {
  const { run, runs, now } = context;
  if (run.started.repository === null) return [{ kind: "upgraded", at: now() }];
  const seen: EventOf<"childSeen">[] = [];
  for (const unit of run.active) {
    const pull = await endUnit(run, unit, context);
    const child = childOf(run, unit, runs);
    const attempt = run.units[unit]?.attempt ?? 1;
    // The last view of a child run holds what it spent.
    const last: EventOf<"childSeen">[] = child
      ? [{ kind: "childSeen", at: now(), unit, attempt, view: childView(child) }]
      : [];
    if (pull?.state === "merged") return [...last, ...(await adoptMerge(unit, pull, context))];
    seen.push(...last);
  }
  return [...seen, { kind: "upgraded", at: now() }];
};

function childOf(run: Run, unit: number, runs: Runs): Run | null {
  const state = run.units[unit];
  return state?.child ? runs.read(childRunId(run, unit, state.attempt)) : null;
}

/** @returns the unit's pull request as it is afterwards; null where it has none. */
async function endUnit(run: Run, unit: number, context: ActionContext): Promise<PullState | null> {
  const { github, runs, now } = context;
  const state = run.units[unit];
  if (!state) return null;
  for (const { pull } of state.dropped) await closeWithReason(pull, github);
  const child = childOf(run, unit, runs);
  let pull = state.pull ?? (child && finalNumberOf(child)) ?? null;
  const pushed = state.phase.kind === "elected" && state.phase.push !== null;
  if (pull === null && (pushed || child?.phase.kind === "closing")) {
    // It may be open without its event. Proposing finds it, or opens the one that was due.
    const head = child ? runBranch(child.started) : branchOf(run, unit);
    const draft = { head, base: run.branch.name, title: head, body: reason, draft: false };
    const found = await github.propose(draft);
    pull = found.ok ? found.value : null;
    // Recorded before it is closed, so that it is not proposed again after a crash.
    if (pull !== null) await runs.tell(run.started.run, { kind: "opened", at: now(), unit, pull });
  }
  const after = pull === null ? null : await closeWithReason(pull, github);
  if (child) {
    for (const inner of child.active) await endUnit(child, inner, context);
    const because = `Quorum was updated; the run of #${run.started.issue.number} plans this again`;
    await runs.tell(child.started.run, { kind: "failed", at: now(), because });
  }
  return after;
}

async function closeWithReason(pull: number, github: Repository): Promise<PullState> {
  const before = await github.pull(pull);
  if (before.state !== "open") return before;
  await github.comment(pull, marker, `${marker}\n${reason}`);
  await github.close(pull);
  return github.pull(pull);
}
