// What a run does for the run of the next milestone. Both actions can be repeated.
import { finalNumberOf, isFinalMerged } from "../../core/pull-request/state.ts";
import { freeOf, totalOf } from "../../core/run/child-runs.ts";
import { beginRun } from "../../core/run/begin.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { ActionContext, Performer } from "../../engine/actions/context.ts";
import { retryUntilLoaded } from "../../engine/journal/fold.ts";
import { passingError } from "../../engine/ports.ts";
import { grantBy, memoryOf, nextRunId, nextStart } from "./run/next-run.ts";

export const beginMilestone: Performer<"beginMilestone"> = async (_action, context) => {
  const { loaded, runs, now } = context;
  const { run } = loaded;
  const wanted = nextStart(run, loaded.promised, now());
  await runs.start(wanted);
  // It may have started before a crash, with another budget.
  const known = await retryUntilLoaded(() => runs.read(wanted.run));
  const next = beginRun(known?.started ?? wanted);
  const kept = grantBy(run, (measure) => totalOf(run, measure) - totalOf(next, measure));
  return [{ kind: "milestoneBegun", at: now(), kept }];
};

export const releaseMilestone: Performer<"releaseMilestone"> = async (_action, context) => {
  const { run, runs, now } = context;
  const id = nextRunId(run);
  const next = await retryUntilLoaded(() => runs.read(id));
  if (next && !isOver(next) && isFinalMerged(run)) {
    const head = await openBranchAfterMerge(next, context);
    const left = grantBy(run, (measure) => freeOf(run, measure));
    await runs.tell(id, { kind: "milestoneMerged", at: now(), head, left, ...memoryOf(run) });
  } else if (next) {
    const because = `it builds on #${finalNumberOf(run)}, whose run has ended without a merge`;
    await runs.tell(id, { kind: "failed", at: now(), because });
  }
  return [{ kind: "milestoneReleased", at: now() }];
};

async function openBranchAfterMerge({ branch }: Run, { run, github }: ActionContext) {
  const opened = await github.head(branch.name);
  if (opened) return opened;
  const { mergeCommit } = await github.pull(finalNumberOf(run) ?? 0);
  const head = await github.head(run.started.base.branch);
  const hasMerge =
    head && mergeCommit && (await github.compare(head, mergeCommit)).base === mergeCommit;
  if (!hasMerge || !(await github.createBranch(branch.name, head)).ok)
    throw passingError(`${run.started.base.branch} does not show the merge of the milestone yet`);
  return head;
}
