// The parts of an issue when its run starts, and again before the plan is approved.
import { settingsFor, topSettingsOf } from "../../../core/config/monorepo-projects.ts";
import { ok, type Instant, type Result, type Sha } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import type { Actor, IssueSnapshot } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Clock } from "../../../engine/ports.ts";
import { withoutParts, type Backlog, type LeftOut } from "../../../features/backlog/model.ts";
import { leadingProject } from "../../../features/backlog/run/projects.ts";
import { isSameBacklog } from "../../../features/backlog/run/transitions.ts";
import { isBeforeApproval } from "../../../core/plan-edits/run/rejections-and-edits.ts";
import { findBlockerCode, type BlockerContext } from "./blockers.ts";
import type { RunTarget } from "./choose-base-branch.ts";

/** Null for an issue without open parts. `error` is an unescaped clause. Throws OutsideError. */
export async function readBacklog(
  context: BlockerContext,
  { ref, head }: { readonly ref: RepositoryRef; readonly head: Sha },
  { number, body }: IssueSnapshot,
  dropped: readonly LeftOut[] = [],
): Promise<Result<Backlog | null, string>> {
  const hasLanded = async (issue: number) =>
    (await findBlockerCode(context, ref, issue, head)) === "landed";
  const found = await context.repository(ref).backlog?.list({ number, body }, hasLanded);
  const isOpen = found && (found.issues[0] ?? found.leftOut.some(({ standing }) => !standing));
  return isOpen ? withoutParts(found, dropped) : ok(null);
}

/** A parent without a project may take one from its parts, but not that project's budget. */
export function withLeadingProject(target: RunTarget, backlog: Backlog): RunTarget {
  const { config, tree, chosen } = target;
  const project = !chosen.project && leadingProject(config, tree, backlog);
  if (!project) return target;
  return {
    ...target,
    config: { ...settingsFor(config, project), budget: config.budget },
    chosen: { ...chosen, project, topSettings: topSettingsOf(config) },
  };
}

/** A label vouches for what the issue's author had written by then, and for no other outsider. */
export const hasUnvouchedPart = ({ issues }: Backlog, author: Actor | null, at: Instant): boolean =>
  issues.some(
    ({ outsider }) => outsider && (outsider.id !== author?.id || outsider.updatedAt >= at),
  );

/** A run whose parts have changed makes a new plan, to be approved anew. Throws OutsideError. */
export async function rereadBacklog(
  context: BlockerContext & { readonly clock: Clock },
  ref: RepositoryRef,
  run: Run,
  issue: IssueSnapshot,
) {
  const { run: id, backlog: known, config, base, parent } = run.started;
  if (parent || !isBeforeApproval(run)) return;
  const [{ runs }, at] = [context, context.clock.now()];
  const dropped = known?.leftOut.filter(({ standing }) => standing === "dropped");
  const read = await readBacklog(context, { ref, head: base.head }, issue, dropped);
  const backlog = read.ok ? read.value : null;
  if (read.ok && (known && backlog ? isSameBacklog(known, backlog) : !known && !backlog)) return;
  if (backlog && config.merge.into === "line") {
    await runs.tell(id, { kind: "backlogReplaced", at, backlog });
  } else {
    const because = `the parts of the issue have changed${read.ok ? "" : `, and ${read.error}`}`;
    await runs.tell(id, { kind: "failed", at, because });
  }
}
