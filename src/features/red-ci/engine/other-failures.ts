// The actions against failures of CI that are not the change's: a re-run, and taking in a fix.
import { updateMessage } from "../../final-pull-request/report.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import { isUndecodable, parseStoredPath } from "../../../core/tree.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { changesBetween } from "../../../engine/tree/trees.ts";
import type { GitHubContext, Outcome, TreeContext } from "../../../engine/actions/context.ts";
import { branchElsewhere } from "../../../engine/actions/outside-changes.ts";

export async function rerunJobs(
  { head, id, attempt }: ActionOf<"rerunJobs">,
  { github: { jobs }, now }: GitHubContext,
): Outcome<"rerunJobs"> {
  const found = (await jobs?.workflowRuns(head))?.find((one) => one.id === id);
  const isDone = found !== undefined && (found.attempt > attempt || !found.isOver);
  const isRefused = !isDone && !((await jobs?.mayRerun()) && (await jobs?.rerun(id)));
  return [{ kind: "jobsRerun", at: now(), id, attempt, ...(isRefused && { refused: true }) }];
}

export async function mergeBase(
  { head, base }: ActionOf<"mergeBase">,
  context: TreeContext,
): Outcome<"mergeBase"> {
  const { run, github, trees, now } = context;
  const [branch, from] = [run.branch.name, run.started.base.branch];
  const { base: common, paths } = await github.compare(base, head);
  const { tree, conflicts } = await trees.merged(run, head, { base, common });
  // Trees leave such a file out, so the merge would lose it.
  const isLossy = paths.some((path) => parseStoredPath(path) === null || isUndecodable(path));
  const mustAsk = conflicts.length > 0 || isLossy || run.started.rules?.own.linearHistory;
  const pushed = mustAsk
    ? null
    : await github.commit({
        branch,
        parents: [head, base],
        onto: base,
        changes: changesBetween(await trees.at(run, base), tree),
        message: updateMessage(run),
        expected: head,
      });
  if (pushed?.ok) return [{ kind: "lineMoved", at: now(), head: pushed.value, own: true }];
  const moved = await branchElsewhere(context);
  if (moved) return [moved];
  const message =
    `CI needs the fix on ${from}, which Quorum cannot merge into ${branch}: ` +
    "update that branch, then comment `/quorum retry`";
  throw new OutsideError(message, { outcome: "none", lasting: pushed === null });
}
