// Fetches the earlier issues for an agent.
import { awaitsMilestone } from "../../core/assembly-line/waiting.ts";
import type { Sha } from "../../core/kernel.ts";
import type { Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import type { Runs } from "../../engine/actions/context.ts";
import { retryUntilLoaded } from "../../engine/journal/fold.ts";
import type { EarlierIssue, Point } from "./model.ts";
import { earlierIssuesOf } from "./run.ts";

/** Reading a parent that rests replays its whole journal, so the agents of a part share that. */
const recalled = new WeakMap<Started, { code: string; issues: readonly EarlierIssue[] }>();

/** @param onto the commit that the agent works on. */
export async function recallIssues(
  run: Run,
  onto: Sha,
  runs: Pick<Runs, "read" | "loaded">,
): Promise<readonly EarlierIssue[]> {
  if (!run.started.parent) return earlierIssuesOf(run);
  const known = recalled.get(run.started);
  // Work that runs ahead finds newer code, and perhaps decisions, after each forward merge.
  const code = `${onto} ${run.units[0]?.ahead?.samples}`;
  // A parent that is awake may have had an answer since.
  if (known?.code === code && !runs.loaded(run.started.parent.run)) return known.issues;
  const { isBacklog, depth } = run.started.parent;
  const id = (isBacklog || depth > 1) && run.started.parent.top?.run;
  const top = id && (await retryUntilLoaded(() => runs.read(id)));
  const issues = top ? await readFromTop(top, run.started, onto, runs) : [];
  // An answer on the milestone in review wakes no parent.
  if (!top || !awaitsMilestone(top)) recalled.set(run.started, { code, issues });
  return issues;
}

async function readFromTop(top: Run, started: Started, onto: Sha, runs: Pick<Runs, "read">) {
  const { base, issue } = started;
  // While an issue waits for a person, others are merged that its code does not have yet.
  const { heads } = top.branch;
  const own = heads.findIndex((one) => one === onto || one === base.head);
  const lacked = heads.slice(0, Math.max(0, own));
  const { needs = [] } =
    top.started.backlog?.issues.find((one) => one.issue.number === issue.number) ?? {};
  const { ahead } = top.units.find(({ child }) => child?.issue === issue.number) ?? {};
  const issues = earlierIssuesOf(top, { lacked, builtOn: ahead?.units ?? [] });
  return (await withAnswersInReview(issues, top, runs)).map((one) => ({
    ...one,
    isNeeded: one.isNeeded === true || needs.includes(one.number),
  }));
}

/** What people answer on the milestone in review reaches the next one's code only at its merge. */
async function withAnswersInReview(
  issues: readonly EarlierIssue[],
  top: Run,
  runs: Pick<Runs, "read">,
): Promise<readonly EarlierIssue[]> {
  const id = awaitsMilestone(top) && top.started.milestone?.previous;
  const previous = id && (await retryUntilLoaded(() => runs.read(id)));
  const latest = previous ? earlierIssuesOf(previous).flatMap(({ points }) => points) : [];
  return issues.map((issue) => {
    const points = issue.points.map((point): Point => {
      const answered = latest.find((one) => one.id === point.id && one.by);
      if (!answered) return point;
      return answered.says === point.says ? answered : { ...answered, isComing: true };
    });
    return {
      ...issue,
      points,
      isNeeded: issue.isNeeded === true || points.some((one) => one.isComing),
    };
  });
}
