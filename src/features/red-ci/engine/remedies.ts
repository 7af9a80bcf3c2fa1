// The actions for failures that are not the change's fault.
import type { ActionOf } from "../../../core/run/action.ts";
import { topBranchOf } from "../../../core/run/started.ts";
import { isUndecodable, parseStoredPath } from "../../../core/tree.ts";
import type { ActionOutcome, GitHubContext, Performer } from "../../../engine/actions/context.ts";
import { detectBranchMove } from "../../../engine/actions/outside-changes.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { commitByRules } from "../../../engine/tree/conventions.ts";
import { findBrokenConvention } from "../../../engine/actions/final-pull-request.ts";
import { updateMessage } from "../../../core/final-pull-request/report.ts";
import { redCiOf } from "../run.ts";

export async function rerunJobs(
  { head, id, attempt }: ActionOf<"rerunJobs">,
  { github: { jobs }, now }: GitHubContext,
): ActionOutcome<"rerunJobs"> {
  const found = (await jobs?.workflowRuns(head))?.find((one) => one.id === id);
  const isDone = found !== undefined && (found.attempt > attempt || !found.isOver);
  const isRefused = !isDone && !((await jobs?.mayRerun()) && (await jobs?.rerun(id)));
  return [{ kind: "jobsRerun", at: now(), id, attempt, ...(isRefused && { refused: true }) }];
}

export const rewordPull: Performer<"rewordPull", GitHubContext> = async (
  { nth },
  { run, github, now },
) => {
  const rewording = redCiOf(run).rewordings[nth];
  if (rewording) await github.wording?.change(rewording.pull, rewording);
  return [{ kind: "pullReworded", at: now(), nth }];
};

export const mergeBase: Performer<"mergeBase"> = async ({ head, base }, context) => {
  const { run, github, trees, now } = context;
  const [branch, from] = [run.branch.name, topBranchOf(run.started)];
  const { base: common, paths } = await github.compare(base, head);
  const { tree, conflicts } = await trees.merged(run, head, { base, common });
  // Trees leave such a file out, so the merge would lose it.
  const isLossy = paths.some((path) => parseStoredPath(path) === null || isUndecodable(path));
  const mustAsk =
    conflicts.length > 0 ||
    isLossy ||
    run.started.rules?.own.linearHistory ||
    (await findBrokenConvention(tree, head, { base, common }, context));
  const pushed = mustAsk
    ? null
    : await commitByRules(
        {
          branch,
          parents: [head, base],
          onto: base,
          changes: changesBetween(await trees.at(run, base), tree),
          message: updateMessage(run),
          expected: head,
        },
        context,
      );
  if (pushed?.ok) return [{ kind: "branchMoved", at: now(), head: pushed.value, own: true }];
  const moved = await detectBranchMove(context);
  if (moved) return [moved];
  const message =
    `CI needs the fix on ${from}, which Quorum cannot merge into ${branch}: ` +
    "update that branch, then comment `/quorum retry`";
  throw new OutsideError(message, { outcome: "none", lasting: pushed === null });
};
