// Polls a pull request: a unit's, or the final one. Each poll is a list of steps. A `find` step
// gives null if all is as expected. Otherwise its events end the poll, and CI is not read.
import { awaitsCi } from "../../core/ci/ci-passed-or-failed.ts";
import { heldPushOfUnit } from "../../core/held-pushes/run.ts";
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
  type BaseMerge,
} from "../../core/pull-request/state.ts";
import type { ActionKind, ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { runsWorkflows } from "../../core/run/unit/terms.ts";
import { pollFindings } from "../../features/inspections/engine/findings.ts";
import { sharesNumberWith } from "../../features/inspections/model.ts";
import { pollQueue } from "../../features/pull-page/engine.ts";
import { lastingError, passingError, type PullState } from "../ports.ts";
import { pollNewReviews, pollUnmetRequests } from "../requests/review-comments.ts";
import type { ActionOutcome, Performer, TreeContext } from "./context.ts";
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

/** What every step gets. */
type Poll = TreeContext & {
  readonly number: number;
  readonly pull: PullState;
  /** The final pull request has one only in a run of one unit. */
  readonly unitState: UnitState | undefined;
};
type UnitPoll = Poll & { readonly action: ActionOf<"pollPull">; readonly unitState: UnitState };
type MaybeEvents<K extends ActionKind> = Promise<Awaited<ActionOutcome<K>> | null>;

export const pollUnitPull: Performer<"pollPull", TreeContext> = async (action, context) => {
  const unitState = context.run.units[action.unit];
  if (!unitState || unitState.pull === null) return [];
  const pull = await context.github.pull(unitState.pull);
  const poll = { ...context, action, number: unitState.pull, pull, unitState };
  const requests = await pollRequests(poll);
  if (unitState.phase.kind === "blocked") return [...(await pollBlockedUnit(poll)), ...requests];
  const change = (await findUnitEnd(poll)) ?? (await findPushToUnit(poll));
  if (change) return [...requests, ...change];
  return [...requests, ...(await pollUnitCi(poll)), ...(await pollDeferredMerge(poll))];
};

export const pollFinalPull: Performer<"pollFinal", TreeContext> = async (action, context) => {
  const { run, github } = context;
  const unitState = isSingle(run) ? run.units[0] : undefined;
  const poll = { ...context, number: action.pull, pull: await github.pull(action.pull), unitState };
  const requests = await pollRequests(poll);
  const change =
    findFinalEnd(poll) ??
    (await findWorkUnderWay(poll)) ??
    findOtherBase(poll) ??
    (await findPushToFinal(poll));
  if (change) return [...requests, ...change];
  return [...requests, ...(await (run.final.ready ? pollReadyFinal(poll) : pollDraft(poll)))];
};

// The steps for both kinds of pull request.

/** A child run of one unit has answered the reviews of this pull request, and seen its CI. */
const isSeenByChild = ({ unitState }: Poll): boolean =>
  !!unitState?.child?.view?.result && unitState.child.view.units === 1;

/** The reviews that ask for something new, and the requests that people have given up. */
async function pollRequests(poll: Poll) {
  const { number, pull } = poll;
  const skipsReviews = pull.state === "closed" || isSeenByChild(poll);
  const reviews = skipsReviews ? [] : await pollNewReviews(number, pull, poll);
  return [...reviews, ...(await pollUnmetRequests(number, pull, poll))];
}

async function readReviewsAndCi(poll: Poll, place: number | "final") {
  const { run, number, pull, unitState } = poll;
  const { head, changesRequestedBy } = pull;
  const known = pullRequestOf(run, place);
  // People approve with a review, or with the button on the gate's check.
  const approvers = [...pull.approvedBy, ...(unitState ? approversOf(unitState, head) : [])];
  const approvedBy = place === "final" && isApprovalOutdated(poll) ? [] : [...new Set(approvers)];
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
    isReused: !!unitState?.child && !isSeenByChild(poll),
  };
  return { head, approvedBy, changesRequestedBy, ci: await pollCi(query, poll) };
}

/** An approval does not cover an issue that was called off later. GitHub counts whole seconds. */
const isApprovalOutdated = ({ run, pull }: Poll): boolean =>
  (pull.approvedAt ?? Infinity) + 1000 <= (run.features.backlog?.lateChanges.calledOffAt ?? 0);

/** GitHub's reads lag behind its writes, so this error has the poll repeated. */
const lagError = (pull: number) => passingError(`#${pull} does not show its latest change yet`);

const closedText = (pull: number) => `somebody closed #${pull}; \`/quorum retry\` opens it again`;

// The steps for a unit's pull request.

/** Only reviews and a merge by hand matter here. Its CI and branch are read after a retry. */
async function pollBlockedUnit(poll: UnitPoll): ActionOutcome<"pollPull"> {
  const [{ unit }, { state, head, approvedBy, changesRequestedBy }] = [poll.action, poll.pull];
  const reviews = { head, approvedBy, changesRequestedBy };
  const unreadCi = { ci: "pending", because: "", failed: [] } as const;
  const event = { kind: "pullPolled", at: poll.now(), unit, ...reviews, ...unreadCi } as const;
  return state === "merged" ? [event, ...(await adoptMerge(unit, poll.pull, poll))] : [event];
}

async function findUnitEnd(poll: UnitPoll): MaybeEvents<"pollPull"> {
  const { action, number, pull } = poll;
  if (pull.state === "open") return null;
  if (pull.state === "merged") return await adoptMerge(action.unit, pull, poll);
  const symptom = { because: "pull closed", detail: closedText(number) } as const;
  return [await diagnoseDisplacement(action.unit, symptom, poll)];
}

/** Another head than the expected one is a lagging read, Quorum's own push, or somebody else's. */
async function findPushToUnit(poll: UnitPoll): MaybeEvents<"pollPull"> {
  const { run, github, unitState, pull } = poll;
  const { unit, head: expected } = poll.action;
  if (pull.head === expected) return null;
  // A pull request learns of a push after its branch does.
  const lagsBehindBranch = (await github.head(branchOf(run, unit))) === expected;
  if (lagsBehindBranch || isJustPushed(poll, unitState)) throw lagError(poll.number);
  const own = await recognizeOwnPush(unit, pull.head, poll);
  if (own) return [own];
  // The verification holds for any commit that makes the same change.
  const { phase, attempt, manual } = unitState;
  const onto = phase.kind === "elected" && !manual && phase.push?.onto;
  return onto && (await findSameChange(expected, pull.head, run.branch.name, poll)) === "reworded"
    ? [{ kind: "pushed", at: poll.now(), unit, attempt, head: pull.head, onto }]
    : [await foreignPushEvent(unit, pull.head, poll)];
}

async function pollUnitCi(poll: UnitPoll): ActionOutcome<"pollPull"> {
  const [{ run, pull }, { unit }] = [poll, poll.action];
  const { ci, ...reviews } = await readReviewsAndCi(poll, unit);
  // After a conflict, or a failure that the target has fixed, only a rebuild on the target helps.
  const isStuck = pull.conflicts && awaitsCi(ci);
  const moved = isStuck || ci.excused?.fixedAt ? await detectBranchMove(poll) : null;
  const fixedAt = moved?.head ?? (pullRequestOf(run, unit).isBehind ? run.branch.head : null);
  const because = "it conflicts with its base, so GitHub starts no workflow";
  const reading: typeof ci =
    isStuck && fixedAt
      ? { ci: "pending", because, failed: [], excused: { kind: "base", of: "", fixedAt } }
      : ci;
  const event = { kind: "pullPolled", at: poll.now(), unit, ...reviews, ...reading } as const;
  return moved ? [event, moved] : [event];
}

/** A merge may wait for the end of a stack, for the branch's rules, or in the merge queue. */
async function pollDeferredMerge(poll: UnitPoll): ActionOutcome<"pollPull"> {
  const { run, github, now, action, number, unitState } = poll;
  const deferred = deferralOf(unitState);
  if (!deferred || (deferred.isStacked && (await isStillStacked(poll)))) return [];
  const mergeState = await github.mergeState(number);
  const resumed = { kind: "mergeResumed", at: now(), unit: action.unit } as const;
  if (deferred.isStacked) return [resumed];
  if (mergeState === "closed" || mergeState === (deferred.queued ? "queued" : "blocked")) return [];
  if (!deferred.queued) return [resumed];
  const doubt = `#${number} has left the merge queue, but is not shown as merged yet`;
  requireSecondLook(run, action, doubt);
  const detail =
    `#${number} was removed from the merge queue, and its page says why; ` +
    "`/quorum retry` makes a new attempt";
  const removal = { at: now(), unit: action.unit, attempt: unitState.attempt, detail, head: null };
  return [resumed, { kind: "displaced", because: "dequeued", ...removal }];
}

/** Leaving a stack does not give a pull request its own base back, so both are checked. */
async function isStillStacked({ run, github, number }: Poll): Promise<boolean> {
  const { stack, base = run.branch.name } = await github.pull(number);
  return stack === "upper" || base !== run.branch.name;
}

// The steps for the final pull request.

function stateEvent({ run, now, number, pull: { state } }: Poll) {
  return { kind: "finalPolled", at: now(), pull: number, state, from: run.branch.head } as const;
}

/** Reads may lag behind for a while after Quorum has pushed to it or reopened it. */
const mayLag = ({ run, now }: Poll): boolean =>
  now() < (run.final.ready?.wroteAt ?? 0) + run.started.pace.quietMs;

/** A draft that somebody closes just before it would become ready blocks the run. */
function findFinalEnd(poll: Poll) {
  const { run, number, pull } = poll;
  if (pull.state === "closed" && mayLag(poll)) throw lagError(number);
  if (pull.state === "closed" && run.phase.kind === "closing" && isDraftGated(run))
    throw lastingError(closedText(number));
  return pull.state === "open" ? null : [stateEvent(poll)];
}

/** CI is not read on a draft without a gate, or while Quorum pushes to a ready pull request. */
async function findWorkUnderWay(poll: Poll): MaybeEvents<"pollFinal"> {
  const { run, pull } = poll;
  if (run.final.ready ? !isPushing(run) : isDraftGated(run)) return null;
  // An offer of finished issues says which it closes, so it must notice a push even now.
  const isOffer = isFinalOffered(run) && !run.final.ready && !run.final.amendments;
  const moved = isOffer && pull.head !== run.branch.head && (await detectBranchMove(poll));
  return [stateEvent(poll), ...(moved ? [moved] : [])];
}

/** A push of Quorum's whose response was lost would look like a person's. */
function isPushing(run: Run): boolean {
  const { phase, retries, active, units } = run;
  if (phase.kind === "review") return isPushingUpdate(run);
  if (phase.kind === "units")
    return active.some((i) => units[i]?.phase.kind === "elected" && !heldPushOfUnit(run, i));
  return phase.kind === "blocked" && retries.get("pushFinal")?.outcome === "unknown";
}

/** GitHub retargets it when its base is renamed, and a person may choose another. */
const findOtherBase = ({ run, now, pull: { base = run.started.base.branch } }: Poll) =>
  base === run.started.base.branch ? null : [{ kind: "baseRenamed", at: now(), to: base } as const];

/** Explains a new head. Once the pull request is ready, the poll goes on with a person's commit. */
async function findPushToFinal(poll: Poll): MaybeEvents<"pollFinal"> {
  const { run, github, now } = poll;
  const [{ branch, started, final }, { head }] = [run, poll.pull];
  if (head === branch.head) return null;
  const isOld = final.ready
    ? mayLag(poll) && branch.heads.includes(head)
    : isKnownHead(run, head, now());
  if (isOld || (await github.head(branch.name)) !== head) throw lagError(poll.number);
  // A commit counts as Quorum's if it only rewords Quorum's head, or merges the base into it.
  const wasOwn = branch.head !== null && branch.foreign[0] !== branch.head;
  const same = wasOwn && (await findSameChange(branch.head, head, started.base.branch, poll));
  const moved = { kind: "branchMoved", at: now(), head } as const;
  if (same === "reworded") return [{ ...moved, own: true }];
  if (!final.ready) return [moved];
  return same === "updated" ? [{ ...moved, own: true, isUpdate: true }] : null;
}

async function pollDraft(poll: Poll): ActionOutcome<"pollFinal"> {
  const { ci, ...reviews } = await readReviewsAndCi(poll, "final");
  const [polled, dated] = [stateEvent(poll), definedFields({ approvedAt: poll.pull.approvedAt })];
  return [polled, { kind: "branchPolled", at: polled.at, ...ci, ...reviews, ...dated }];
}

/** A ready pull request is also compared with its base, and looked for in the merge queue. */
async function pollReadyFinal(poll: Poll): ActionOutcome<"pollFinal"> {
  const { run, github, number, pull } = poll;
  const read = await readReviewsAndCi(poll, "final");
  const polled = stateEvent(poll);
  const target = await github.head(run.started.base.branch);
  // GitHub closes a pull request whose base branch is gone.
  if (target === null) return [polled];
  const { head, approvedAt, blocksMerge = false, stack } = pull;
  const { collides, isEmpty, ...compared } = await compareWithBase(poll, target);
  const stray = stack ? undefined : await findStrayCommit(poll, compared, !!read.approvedBy[0]);
  const queue = await pollQueue(number, head, poll);
  const rare = definedFields({ stack, queue, stray, collides, isEmpty });
  const base = { head, ...compared, blocksMerge, ...rare };
  const found = { ...read, ...definedFields({ approvedAt }), base };
  return [{ ...polled, found }, ...(await pollFindings(number, pull, poll))];
}

/** GitHub is asked only if one of the two heads is new. */
async function compareWithBase({ run, github, pull: { head } }: Poll, base: Sha) {
  const known = baseReadingOf(run);
  if (known?.head === head && known.base === base) {
    const { common, commits, overlaps, collides, isEmpty } = known;
    return { base, common, commits, overlaps, collides, isEmpty };
  }
  const { base: common, commits, paths, isCut } = await github.compare(base, head);
  const moved = common === base ? null : await github.compare(head, base);
  const [ours, theirs] = [new Set(paths), moved?.paths ?? []];
  // A list that was cut cannot show that the two have no file in common.
  const overlaps = theirs.some((path) => isCut ?? moved?.isCut ?? ours.has(path));
  const collides = theirs.some(sharesNumberWith(paths)) || undefined;
  // A pull request that has just been merged has no commits of its own left.
  const isEmpty = (paths.length === 0 && common !== head) || undefined;
  return { base, common, commits, overlaps, collides, isEmpty };
}

/** A commit that it took from its base, which has lost it since. A later approval waives that. */
async function findStrayCommit(poll: Poll, { base, common }: BaseMerge, isApproved: boolean) {
  const { run, github, now, pull } = poll;
  const known = baseReadingOf(run);
  const stray = known?.stray ?? { commit: known?.common ?? run.started.base.head, since: now() };
  const isWaived = known?.stray && isApproved && (pull.approvedAt ?? 0) > stray.since;
  if (stray.commit === common || isWaived) return undefined;
  const isIn = async (tip: Sha) => (await github.compare(tip, stray.commit)).base === stray.commit;
  return !(await isIn(base)) && (await isIn(pull.head)) ? stray : undefined;
}
