// The actions on a unit's branch and pull request, from the push to the merge.
import { optionalUnlessRequired } from "../../core/ci/branch-rules.ts";
import type { Sha } from "../../core/kernel.ts";
import { approversOf } from "../../core/pull-request/approve-button.ts";
import { deferralOf } from "../../core/pull-request/deferred-merge.ts";
import {
  completesRun,
  isDraft,
  isDraftTarget,
} from "../../core/pull-request/merge-order-and-drafts.ts";
import { verdictOf } from "../../core/pull-request/record.ts";
import { gateCheck } from "../../core/pull-request/report.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import { commitMessage } from "../../core/report/commit-message.ts";
import { fullEvidence } from "../../core/report/full-evidence.ts";
import { finalPull, unitPull } from "../../core/report/pull-request.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { gateCheckId, gateName, isOwnBranch } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { runsWorkflows } from "../../core/run/unit/terms.ts";
import { branchOf } from "../../features/child-runs/run/parent.ts";
import { waitingGate } from "../../features/final-pull-request/report.ts";
import { pollNewReviews } from "../../features/review-comments/engine.ts";
import { retryUntilLoaded } from "../journal/fold.ts";
import { OutsideError, type PullDraft } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import type { ActionContext, ActionOutcome, GitHubContext, TreeContext } from "./context.ts";
import {
  adoptMerge,
  detectBranchMove,
  diagnoseDisplacement,
  foreignPushEvent,
  missingBranchEvent,
  requireSecondLook,
} from "./outside-changes.ts";
import { pollCi } from "./poll-ci.ts";

export async function pushUnit(
  action: ActionOf<"push">,
  context: TreeContext,
): ActionOutcome<"push"> {
  const { run, github, trees, now } = context;
  const { unit, attempt, onto } = action;
  const state = run.units[unit];
  if (!state || state.phase.kind !== "elected") return [];
  const moved = await detectBranchMove(context);
  if (moved) return [moved];
  const built = await trees.built(run, unit, onto);
  const before = state.pull === null ? null : await github.pull(state.pull);
  if (before?.state === "merged") return adoptMerge(unit, before, context);
  if (!built.ok) {
    const own = await findUnrecordedPush(unit, context);
    if (!own && before?.state === "open" && before.head !== state.branch) {
      return [foreignPushEvent(unit, attempt, before.head, now())];
    }
    const why = { because: "stale", detail: built.error, head: null } as const;
    return [...(own ? [own] : []), { kind: "displaced", at: now(), unit, attempt, ...why }];
  }
  if (state.manual?.base === onto && state.manual.head === state.branch) {
    return [{ kind: "pushed", at: now(), unit, attempt, head: state.branch, onto }];
  }
  const branch = branchOf(run, unit);
  const pushed = await github.commit({
    branch,
    parents: await parentsOf(state, onto, context),
    onto,
    changes: built.value.changes,
    message: commitMessage(run, unit),
    expected: state.branch,
  });
  if (pushed.ok) return [{ kind: "pushed", at: now(), unit, attempt, head: pushed.value, onto }];
  const head = await github.head(branch);
  if (head === state.branch) {
    throw new OutsideError(`GitHub does not show yet where ${branch} moved`, { outcome: "none" });
  }
  const earlier = await recognizeOwnPush(unit, head, context);
  if (earlier) return [earlier];
  const detail = `somebody else moved ${branch}; \`/quorum retry\` builds on top of it`;
  return [await diagnoseDisplacement(unit, { because: "branch moved", detail }, context)];
}

/** A merge commit only where the branch lacks `onto`: linear history and rebasing allow none. */
async function parentsOf({ branch, manual }: UnitState, onto: Sha, { github }: GitHubContext) {
  if (branch === null) return [onto] as const;
  const isCurrent = !manual && (await github.compare(onto, branch)).base === onto;
  return isCurrent ? ([branch] as const) : ([branch, onto] as const);
}

/**
 * A push can succeed while its response is lost. If the target branch moves before the retry, that
 * push is never repeated, and its commit would be mistaken for somebody else's.
 * @returns the missing event, if `head` is exactly the unit's change on a known head of the target.
 */
async function recognizeOwnPush(
  unit: number,
  head: Sha | null,
  { run, github, trees, now }: TreeContext,
): Promise<EventOf<"pushed"> | null> {
  const state = run.units[unit];
  const { head: target, heads } = run.branch;
  if (state?.phase.kind !== "elected" || !head || !target || head === state.branch) return null;
  const found = await github.compare(target, head).catch((error: unknown) => {
    // An unrelated history can never be compared, and must not block the whole run.
    const isRepeated = [...run.retries].some(
      ([key, { times }]) => key.split("/")[1] === String(unit) && times >= 2,
    );
    if (error instanceof OutsideError && (error.lasting || isRepeated)) return null;
    throw error;
  });
  const { push } = state.phase;
  const newer = push ? heads.slice(0, heads.indexOf(push.onto)) : heads;
  if (!found || found.commits.length > 0 || !newer.includes(found.base)) return null;
  const built = await trees.built(run, unit, found.base);
  if (!built.ok || changesBetween(built.value.tree, await trees.at(run, head)).length > 0)
    return null;
  return { kind: "pushed", at: now(), unit, attempt: state.attempt, head, onto: found.base };
}

/** Call it before an attempt is given up: the next one would not recognize this one's commit. */
export const findUnrecordedPush = async (unit: number, context: TreeContext) =>
  await recognizeOwnPush(unit, await context.github.head(branchOf(context.run, unit)), context);

/** The run of an issue of a backlog, which alone can describe its work; null for any other unit. */
async function readPartRun({ run, runs }: ActionContext, unit: number): Promise<Run | null> {
  const id = run.started.backlog && run.units[unit]?.child?.run;
  return id ? await retryUntilLoaded(() => runs.read(id)) : null;
}

async function pullDraft(context: ActionContext, unit: number): Promise<PullDraft> {
  const [{ run }, child] = [context, await readPartRun(context, unit)];
  const ofChild = child && (isSingle(child) ? unitPull(child, 0) : finalPull(child));
  const place = { head: branchOf(run, unit), base: run.branch.name, draft: isDraft(run, unit) };
  return { ...(ofChild ?? unitPull(run, unit)), ...place };
}

/** GitHub may not show the unit's latest push everywhere yet. */
function isJustPushed({ run, now }: GitHubContext, { phase }: UnitState): boolean {
  const push = phase.kind === "elected" ? phase.push : null;
  return push !== null && now() < push.at + run.started.pace.quietMs;
}

export async function openUnitPull(
  action: ActionOf<"open">,
  context: ActionContext,
): ActionOutcome<"open"> {
  const { run, github, now } = context;
  const { unit } = action;
  const state = run.units[unit];
  if (!state) return [];
  const draft = await pullDraft(context, unit);
  const fixes = completesRun(run, unit) && ({ saysFixes: true } as const);
  const opened = { kind: "opened", unit, ...fixes } as const;
  if (state.pull !== null) {
    await github.describe(state.pull, draft);
    return [{ ...opened, at: now(), pull: state.pull }];
  }
  const made = await github.propose(draft);
  if (made.ok) return [{ ...opened, at: now(), pull: made.value }];
  if (made.error.mayLag && isJustPushed(context, state)) {
    throw new OutsideError(`GitHub does not show ${draft.head} yet`, { outcome: "none" });
  }
  const detail = `${made.error.because}; \`/quorum retry\` tries it again`;
  return [await diagnoseDisplacement(unit, { because: "pull closed", detail }, context)];
}

export async function pollPull(
  action: ActionOf<"pollPull">,
  context: TreeContext,
): ActionOutcome<"pollPull"> {
  const { run, github, now } = context;
  const { unit, head } = action;
  const state = run.units[unit];
  if (!state || state.pull === null) return [];
  const pull = await github.pull(state.pull);
  const { attempt } = state;
  // The child run of a single unit has answered the reviews of this pull request.
  const isAnswered = state.child?.view?.result && state.child.view.units === 1;
  const pollReviews = async (number: number) =>
    isAnswered ? [] : await pollNewReviews(number, pull, context);
  if (pull.state === "merged") {
    return [...(await pollReviews(state.pull)), ...(await adoptMerge(unit, pull, context))];
  }
  if (pull.state !== "open") {
    const detail = `somebody closed #${state.pull}; \`/quorum retry\` opens it again`;
    return [await diagnoseDisplacement(unit, { because: "pull closed", detail }, context)];
  }
  if (pull.head !== head) {
    // A pull request learns of a push after its branch does.
    const isBehind = (await github.head(branchOf(run, unit))) === head;
    if (isBehind || isJustPushed(context, state)) {
      throw new OutsideError(`#${state.pull} does not show the latest push yet`, {
        outcome: "none",
      });
    }
    const own = await recognizeOwnPush(unit, pull.head, context);
    return [own ?? foreignPushEvent(unit, attempt, pull.head, now())];
  }
  const last = state.phase.kind === "elected" ? state.phase.status : null;
  const reviews = {
    changesRequestedBy: pull.changesRequestedBy,
    approvedBy: [...new Set([...pull.approvedBy, ...approversOf(state, head)])],
  };
  const isIdle =
    last?.changesRequestedBy.join() === reviews.changesRequestedBy.join() &&
    last.approvedBy.join() === reviews.approvedBy.join();
  const asked = { head, last, demanded: runsWorkflows(run), isIdle, isReused: !!state.child };
  const ci = await pollCi({ ...asked, pull: state.pull, branch: branchOf(run, unit) }, context);
  // A re-run would test the same commits, so the unit is rebuilt on the fix.
  const moved = ci.excused?.fixedAt ? await detectBranchMove(context) : null;
  return [
    ...(await pollReviews(state.pull)),
    { kind: "looked", at: now(), unit, head, ...ci, ...reviews },
    ...(moved ? [moved] : []),
    ...(await pollDeferral(action, state, context)),
  ];
}

/** Whether the branch's rules allow the merge now, or the merge queue has given it up. */
async function pollDeferral(
  action: ActionOf<"pollPull">,
  state: UnitState,
  context: GitHubContext,
) {
  const { run, github, now } = context;
  const { unit } = action;
  const deferred = deferralOf(state);
  if (!deferred || state.pull === null) return [];
  if (deferred.isStacked) {
    // Leaving a stack does not give a pull request its own base back.
    const { stack, base = run.branch.name } = await github.pull(state.pull);
    if (stack === "upper" || base !== run.branch.name) return [];
  }
  const found = await github.mergeState(state.pull);
  const resumed = { kind: "mergeResumed", at: now(), unit } as const;
  if (deferred.isStacked) return [resumed];
  if (found === "closed" || found === (deferred.queued ? "queued" : "blocked")) return [];
  if (!deferred.queued) return [resumed];
  requireSecondLook(
    run,
    action,
    `#${state.pull} has left the merge queue, but is not shown as merged yet`,
  );
  const detail =
    `#${state.pull} was removed from the merge queue, and its page says why; ` +
    "`/quorum retry` makes a new attempt";
  const what = { at: now(), unit, attempt: state.attempt, detail, head: null };
  return [resumed, { kind: "displaced", because: "dequeued", ...what } as const];
}

export async function postGate(
  action: ActionOf<"postGate">,
  context: ActionContext,
): ActionOutcome<"postGate"> {
  const { run, github, now } = context;
  const { unit, head, conclusion } = action;
  const planUnit = run.plan.units[unit];
  if (!planUnit) return [];
  const pull = run.units[unit]?.pull;
  // The gate asks a person to review the pull request, so it must not stay a draft.
  if (pull && conclusion === "action_required" && isDraftTarget(run, run.branch.name)) {
    await github.describe(pull, await pullDraft(context, unit));
  }
  const child = await readPartRun(context, unit);
  await github.check({
    head,
    name: gateName,
    externalId: gateCheckId(run.started.run, planUnit.id, head),
    ...optionalUnlessRequired(gateName, run.started.rules),
    ...(conclusion === "pending"
      ? waitingGate(run, "a requested change")
      : { status: "completed", conclusion, ...gateCheck(run, unit) }),
    // A child run with a branch of its own has written its evidence into this check.
    ...(child && isSingle(child) && { text: fullEvidence(child, 0) }),
    ...(!run.units[unit]?.child && { text: fullEvidence(run, unit) }),
  });
  return [{ kind: "gatePosted", at: now(), unit, head, conclusion }];
}

/** Only a run that starts with a workflow's token finds out which workflows that cannot start. */
const tokenChangedText =
  "this run began with an App's token. With the workflow's token, `push` workflows may not have " +
  "run, so nothing is merged into the base branch. Give Quorum the App's token again";

export async function mergeUnit(
  action: ActionOf<"merge">,
  context: TreeContext,
): ActionOutcome<"merge"> {
  const { run, github, now } = context;
  const { unit, pass } = action;
  const state = run.units[unit];
  if (!state || verdictOf(run, unit).kind !== "open") return [];
  if (github.usesWorkflowToken && !run.started.workflowToken && !isOwnBranch(pass.target)) {
    throw new OutsideError(tokenChangedText, { outcome: "none", lasting: true });
  }
  const target = await github.head(run.branch.name);
  // A merge queue brings the pull request up to date itself, and its base is seldom still.
  const hasQueue = async () => target !== null && (await github.rules(run.branch.name)).mergeQueue;
  if (target !== pass.onto && (isOwnBranch(run.branch.name) || !(await hasQueue()))) {
    const pull = await github.pull(pass.pull);
    if (pull.state === "merged") return adoptMerge(unit, pull, context);
    if (target !== null && run.branch.heads.includes(target)) {
      const message = "GitHub still shows an older head of the target branch";
      throw new OutsideError(message, { outcome: "none" });
    }
    const at = now();
    return [
      target === null ? missingBranchEvent(run, at) : { kind: "lineMoved", at, head: target },
    ];
  }
  const done = await github.merge(pass);
  if (done.ok) {
    const commit = done.value;
    return [{ kind: "merged", at: now(), unit, head: pass.head, commit, line: commit }];
  }
  if (typeof done.error === "object") {
    return [{ kind: "mergeDeferred", at: now(), unit, head: pass.head, ...done.error }];
  }
  if (done.error === "head moved") return findMovedBranch(action, context);
  const latest = await github.head(run.branch.name);
  if (latest !== null && latest !== pass.onto && !run.branch.heads.includes(latest)) {
    return [{ kind: "lineMoved", at: now(), head: latest }];
  }
  const because = "pull closed";
  const what =
    done.error === "retargeted"
      ? `#${pass.pull} was not merged, because its base branch was changed`
      : `GitHub did not merge #${pass.pull} (${done.error})`;
  const detail = `${what}; \`/quorum retry\` tries again`;
  return [await diagnoseDisplacement(unit, { because, detail }, context)];
}

/** Finds out whether the unit's branch or the target branch moved during a merge. */
async function findMovedBranch(
  action: ActionOf<"merge">,
  context: TreeContext,
): ActionOutcome<"merge"> {
  const { run, github, now } = context;
  const { unit, pass } = action;
  const events = await pollPull({ kind: "pollPull", unit, head: pass.head }, context);
  const changes = events.filter((event) => event.kind !== "looked" && event.kind !== "reviewsSeen");
  if (changes.length > 0) return changes;
  const target = await github.head(run.branch.name);
  if (target === null || !run.branch.heads.includes(target)) {
    return [{ kind: "lineMoved", at: now(), head: target }];
  }
  const message = "GitHub refused the merge because a head moved, and does not show yet which";
  throw new OutsideError(message, { outcome: "none" });
}

export async function dequeueUnit(
  { unit, pull }: ActionOf<"dequeue">,
  { github, now }: GitHubContext,
): ActionOutcome<"dequeue"> {
  await github.dequeue(pull);
  return [{ kind: "mergeResumed", at: now(), unit }];
}
