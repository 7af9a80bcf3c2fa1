// Polls a pull request: its state, its head, its reviews and its CI.
import { awaitsCi } from "../../core/ci/ci-passed-or-failed.ts";
import { definedFields, type Sha } from "../../core/kernel.ts";
import { approversOf } from "../../core/pull-request/approve-button.ts";
import { deferralOf } from "../../core/pull-request/deferred-merge.ts";
import { isDraftGated } from "../../core/pull-request/next.ts";
import { branchOf, pullRequestOf } from "../../core/pull-request/record.ts";
import {
  baseReadingOf,
  isFinalOffered,
  isPushingUpdate,
  isSingle,
  type BaseReading,
  type Reviews,
} from "../../core/pull-request/state.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { runsWorkflows } from "../../core/run/unit/terms.ts";
import { heldPushOfUnit } from "../../core/held-pushes/run.ts";
import { pollFindings } from "../../features/inspections/engine/findings.ts";
import { sharesNumberWith } from "../../features/inspections/model.ts";
import { pollQueue } from "../../features/pull-page/engine.ts";
import type { PolledCi } from "../../features/red-ci/engine/choose-remedy.ts";
import { pollNewReviews, pollUnmetRequests } from "../requests/review-comments.ts";
import { lastingError, passingError, type OutsideError, type PullState } from "../ports.ts";
import type { ActionOutcome, GitHubContext, TreeContext } from "./context.ts";
import {
  adoptMerge,
  detectBranchMove,
  diagnoseDisplacement,
  findSameChange,
  foreignPushEvent,
  isJustPushed,
  isKnownHead,
  recognizeOwnPush,
  requireSecondLook,
} from "./outside-changes.ts";
import { pollCi } from "./poll-ci.ts";

type Poll = ActionOf<"pollPull" | "pollFinal">;
type Outcome = ActionOutcome<Poll["kind"]>;

export function pollPullRequest(
  action: ActionOf<"pollPull">,
  context: TreeContext,
): ActionOutcome<"pollPull">;
export function pollPullRequest(
  action: ActionOf<"pollFinal">,
  context: TreeContext,
): ActionOutcome<"pollFinal">;
export async function pollPullRequest(action: Poll, context: TreeContext): Outcome {
  const { run, github } = context;
  const place = action.kind === "pollPull" ? action.unit : "final";
  const known = pullRequestOf(run, place);
  const number = action.kind === "pollPull" ? known.number : action.pull;
  if (number === null) return [];
  const shown = await github.pull(number);
  const unit = run.units[place === "final" ? onlyUnitOf(run) : place];
  // The child run of a single unit has answered the reviews of this pull request, and seen its CI.
  const isTakenOver = unit?.child?.view?.result && unit.child.view.units === 1;
  const seen = [
    ...(shown.state === "closed" || isTakenOver
      ? []
      : await pollNewReviews(number, shown, context)),
    ...(await pollUnmetRequests(number, shown, context)),
  ];
  if (place !== "final" && unit?.phase.kind === "blocked")
    return [...(await blockedEvents(place, shown, context)), ...seen];
  const pressed = unit ? approversOf(unit, shown.head) : [];
  // An approval from before an issue was called off says nothing about that.
  const isOutdated =
    (shown.approvedAt ?? Infinity) + 1000 <= (run.features.backlog?.lateChanges.calledOffAt ?? 0);
  const approvers = place === "final" && isOutdated ? [] : [...shown.approvedBy, ...pressed];
  const found = { ...shown, number, approvedBy: [...new Set(approvers)] };
  const changes = await (action.kind === "pollPull"
    ? changesOfUnit(action, found, context)
    : changesOfFinal(found, context));
  if (changes) return [...seen, ...changes];
  const { head, approvedBy, changesRequestedBy } = found;
  const query = {
    head,
    pull: number,
    branch: known.branch,
    target: known.target,
    isApproved: approvedBy.length > 0,
    last: known.ci,
    demanded: place === "final" ? run.started.ciRoute !== "none" : runsWorkflows(run),
    isIdle:
      approvedBy.join() === known.approvedBy.join() &&
      changesRequestedBy.join() === known.changesRequestedBy.join(),
    isReused: !!unit?.child && !isTakenOver,
  };
  const read = { head, approvedBy, changesRequestedBy, ci: await pollCi(query, context) };
  const dated = { ...read, ...definedFields({ approvedAt: shown.approvedAt }) };
  const events =
    action.kind === "pollPull"
      ? unitEvents(action, read, shown, context)
      : finalEvents(found, dated, context);
  return [...seen, ...(await events)];
}

/** The unit whose pull request has become the final one; -1 if there is none. */
const onlyUnitOf = (run: Run): number => (isSingle(run) ? 0 : -1);

type FoundPull = PullState & { readonly number: number };
type Reading = Reviews & { readonly head: Sha; readonly ci: PolledCi };

const lagError = (pull: number): OutsideError =>
  passingError(`#${pull} does not show its latest change yet`);

const closedText = (pull: number): string =>
  `somebody closed #${pull}; \`/quorum retry\` opens it again`;

/** A blocked unit's CI and branch are read after a retry. */
async function blockedEvents(unit: number, pull: PullState, context: GitHubContext): Outcome {
  const { head, approvedBy, changesRequestedBy } = pull;
  const unread = { ci: "pending", because: "", failed: [] } as const;
  return [
    {
      kind: "pullPolled",
      at: context.now(),
      unit,
      head,
      approvedBy,
      changesRequestedBy,
      ...unread,
    },
    ...(pull.state === "merged" ? await adoptMerge(unit, pull, context) : []),
  ];
}

/** Null if it is open, at the head that Quorum has pushed. */
async function changesOfUnit(
  { unit, head }: ActionOf<"pollPull">,
  pull: FoundPull,
  context: TreeContext,
): Promise<Awaited<Outcome> | null> {
  const { run, github } = context;
  const state = run.units[unit];
  if (pull.state === "merged") return await adoptMerge(unit, pull, context);
  if (pull.state === "closed") {
    const detail = closedText(pull.number);
    return [await diagnoseDisplacement(unit, { because: "pull closed", detail }, context)];
  }
  if (pull.head === head || !state) return null;
  // A pull request learns of a push after its branch does.
  const isBehind = (await github.head(branchOf(run, unit))) === head;
  if (isBehind || isJustPushed(context, state)) throw lagError(pull.number);
  const own = await recognizeOwnPush(unit, pull.head, context);
  if (own) return [own];
  // The verification holds for any commit that makes the same change.
  const { phase, attempt, manual } = state;
  const onto = phase.kind === "elected" && !manual && phase.push?.onto;
  return onto && (await findSameChange(head, pull.head, run.branch.name, context)) === "reworded"
    ? [{ kind: "pushed", at: context.now(), unit, attempt, head: pull.head, onto }]
    : [await foreignPushEvent(unit, pull.head, context)];
}

async function unitEvents(
  action: ActionOf<"pollPull">,
  { ci: polled, ...read }: Reading,
  { conflicts }: PullState,
  context: TreeContext,
): Outcome {
  const isStuck = conflicts && awaitsCi(polled);
  // A re-run would test the same commits, so the unit is rebuilt on the fix.
  const moved = isStuck || polled.excused?.fixedAt ? await detectBranchMove(context) : null;
  const fixedAt = isStuck && (moved?.head ?? newerTargetOf(context.run, action.unit));
  const because = "it conflicts with its base, so GitHub starts no workflow";
  const ci: PolledCi = fixedAt
    ? { ci: "pending", because, failed: [], excused: { kind: "base", of: "", fixedAt } }
    : polled;
  return [
    { kind: "pullPolled", at: context.now(), unit: action.unit, ...read, ...ci },
    ...(moved ? [moved] : []),
    ...(await pollDeferral(action, context)),
  ];
}

const newerTargetOf = (run: Run, unit: number): Sha | null =>
  pullRequestOf(run, unit).isBehind ? run.branch.head : null;

/** Whether the branch's rules allow the merge now, or the merge queue has given it up. */
async function pollDeferral(action: ActionOf<"pollPull">, context: GitHubContext) {
  const { run, github, now } = context;
  const { unit } = action;
  const state = run.units[unit];
  const deferred = state && deferralOf(state);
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

const stateEvent = ({ number, state }: FoundPull, { run, now }: GitHubContext) =>
  ({ kind: "finalPolled", at: now(), pull: number, state, from: run.branch.head }) as const;

/** Null if its CI is to be read. Once it is ready, that may be on a person's commit. */
async function changesOfFinal(
  pull: FoundPull,
  context: TreeContext,
): Promise<Awaited<Outcome> | null> {
  const { run, github, now } = context;
  const { number, state, head, base } = pull;
  const { branch, started, final } = run;
  const mayLag = now() < (final.ready?.wroteAt ?? 0) + started.pace.quietMs;
  if (state === "closed" && mayLag) throw lagError(number);
  if (state === "closed" && run.phase.kind === "closing" && isDraftGated(run))
    throw lastingError(closedText(number));
  const readsCi = final.ready ? !isPushing(run) : isDraftGated(run);
  if (state !== "open" || !readsCi) {
    // An offer says which issues it closes, even while the run works on the others.
    const isOffer = state === "open" && isFinalOffered(run) && !final.ready && !final.amendments;
    const moved = isOffer && head !== branch.head && (await detectBranchMove(context));
    return [stateEvent(pull, context), ...(moved ? [moved] : [])];
  }
  // GitHub retargets it when its base is renamed, and a person may choose another.
  if (base !== undefined && base !== started.base.branch)
    return [{ kind: "baseRenamed", at: now(), to: base }];
  if (head === branch.head) return null;
  const isOld = final.ready ? mayLag && branch.heads.includes(head) : isKnownHead(run, head, now());
  if (isOld || (await github.head(branch.name)) !== head) throw lagError(number);
  const isOwn = branch.head !== null && branch.foreign[0] !== branch.head;
  const same = isOwn && (await findSameChange(branch.head, head, started.base.branch, context));
  const moved = { kind: "branchMoved", at: now(), head, own: true } as const;
  if (same === "reworded") return [moved];
  if (same === "updated" && final.ready) return [{ ...moved, isUpdate: true }];
  return final.ready ? null : [{ kind: "branchMoved", at: now(), head }];
}

/** A push of Quorum's whose response was lost would look like a person's. */
function isPushing(run: Run): boolean {
  const { phase, retries, active, units } = run;
  if (phase.kind === "review") return isPushingUpdate(run);
  if (phase.kind === "units")
    return active.some((i) => units[i]?.phase.kind === "elected" && !heldPushOfUnit(run, i));
  return phase.kind === "blocked" && retries.get("pushFinal")?.outcome === "unknown";
}

async function finalEvents(pull: FoundPull, read: Reading, context: GitHubContext): Outcome {
  const { run, github } = context;
  const polled = stateEvent(pull, context);
  const { ci, ...reviews } = read;
  if (!run.final.ready) return [polled, { kind: "branchPolled", at: polled.at, ...ci, ...reviews }];
  const { head, blocksMerge = false, stack } = pull;
  const target = await github.head(run.started.base.branch);
  // GitHub closes a pull request whose base branch is gone.
  if (target === null) return [polled];
  const known = baseReadingOf(run);
  const { base, common, commits, overlaps, collides, isEmpty } =
    known?.head === head && known.base === target
      ? known
      : await compareWithBase(target, head, context);
  const reading = { head, base, common, commits, overlaps, blocksMerge, ...(stack && { stack }) };
  const stray = stack ? undefined : await findStrayCommit(pull, reading, context);
  const queue = await pollQueue(pull.number, head, context);
  const oddities = {
    ...(queue && { queue }),
    ...(stray && { stray }),
    ...(collides && { collides }),
    ...(isEmpty && { isEmpty }),
  };
  return [
    { ...polled, found: { ...read, base: { ...reading, ...oddities } } },
    ...(await pollFindings(pull.number, pull, context)),
  ];
}

/** The base's commit that the pull request still has, although the base has lost it. */
async function findStrayCommit(
  { approvedAt = 0, approvedBy }: FoundPull,
  { head, base, common }: BaseReading,
  { run, github, now }: GitHubContext,
): Promise<BaseReading["stray"]> {
  const known = baseReadingOf(run);
  const stray = known?.stray ?? { commit: known?.common ?? run.started.base.head, since: now() };
  const isWaived = known?.stray && approvedBy[0] && approvedAt > stray.since;
  if (stray.commit === common || isWaived) return undefined;
  const isIn = async (tip: Sha) => (await github.compare(tip, stray.commit)).base === stray.commit;
  return !(await isIn(base)) && (await isIn(head)) ? stray : undefined;
}

async function compareWithBase(base: Sha, head: Sha, { github }: GitHubContext) {
  const { base: common, commits, paths, isCut } = await github.compare(base, head);
  const moved = common === base ? null : await github.compare(head, base);
  const theirs = moved?.paths ?? [];
  // A list that was cut cannot show that the two have no file in common.
  const own = new Set(paths);
  const overlaps = theirs.some((path) => isCut ?? moved?.isCut ?? own.has(path));
  const collides = theirs.some(sharesNumberWith(paths));
  // A pull request that has just been merged has no commits of its own left.
  return {
    base,
    common,
    commits,
    overlaps,
    collides,
    isEmpty: paths.length === 0 && common !== head,
  };
}
