// The actions on the run as a whole: its branch, its final pull request and its status comment.
import { ok, type Sha } from "../../core/kernel.ts";
import { isDraftGated, needsEarlyGate } from "../../core/pull-request/next.ts";
import { offersFinishedParts } from "../../core/pull-request/offer.ts";
import { finalStandingOf } from "../../core/pull-request/record.ts";
import {
  finalNumberOf,
  isFinalClosed,
  isFinalOffered,
  isSingle,
} from "../../core/pull-request/state.ts";
import { noticesOf } from "../../core/report/comments-that-notify.ts";
import { isFullyDescribed } from "../../core/report/pull-request.ts";
import { statusComment } from "../../core/report/status-comment.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { statusMarker } from "../../core/run/names.ts";
import { hasAgentsAtWork, progressOf } from "../../core/run/poll-and-status-intervals.ts";
import type { Tree } from "../../core/tree.ts";
import { publishCheck } from "../../features/check/engine/pull-request.ts";
import { publishVote } from "../../features/vote/engine/pull-requests.ts";
import { liveStatusOf, workInProgress } from "../loop/live-status.ts";
import { ifLasting, lastingError, OutsideError } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import type { GitHubContext, Performer, TreeContext } from "./context.ts";
import { showVerdict } from "./gate.ts";
import { detectBranchMove, missingBranchEvent, requireSecondLook } from "./outside-changes.ts";
import { pullDraft } from "./pull-request.ts";
import { withUnpushedChanges } from "./shown-diffs.ts";

export const openBranch: Performer<"openBranch", TreeContext> = async (action, context) => {
  const { run, github, now } = context;
  const { base, config } = run.started;
  if (isSingle(run) || config.merge.into === "base") {
    // GitHub may not show a parent's latest merge yet.
    const head = run.started.parent ? action.at : await github.head(base.branch);
    if (head === null) throw branchGoneError(base.branch);
    return [{ kind: "branchOpened", at: now(), head }];
  }
  const made = await github.createBranch(run.branch.name, await branchStartOf(action.at, context));
  if (made.ok) return [{ kind: "branchOpened", at: now(), head: made.value }];
  const head = await github.head(run.branch.name);
  if (head === null) throw branchGoneError(run.branch.name);
  return [{ kind: "branchOpened", at: now(), head }];
};

const workflowFilesOf = (tree: Tree): Tree =>
  new Map([...tree].filter(([path]) => path.startsWith(".github/workflows/")));

/**
 * Where a new run branch starts: at the base's current head if the workflows have changed since the
 * run began, because GitHub would require `workflows: write` for a branch with the old ones.
 */
async function branchStartOf(at: Sha, { run, github, trees }: TreeContext): Promise<Sha> {
  if (run.branch.head !== null || run.started.parent) return at;
  const head = await github.head(run.started.base.branch);
  if (head === null || head === at) return at;
  const [before, after] = [await trees.at(run, at), await trees.at(run, head)];
  return changesBetween(workflowFilesOf(before), workflowFilesOf(after)).length > 0 ? head : at;
}

export const openFinal: Performer<"openFinal"> = async (action, context) => {
  const { run, github, now } = context;
  const { draft, head } = action;
  const isOffer = draft && (offersFinishedParts(run) || isFinalOffered(run));
  const isEarly = draft && !isOffer;
  // Only the head that was verified and measured may be proposed.
  const elsewhere = isEarly && !run.features.measurements ? null : await detectBranchMove(context);
  if (elsewhere !== null) return [elsewhere];
  const wanted = await pullDraft(context, "final", isEarly);
  // The gate comes first: the last unit has the same head, and its passed gate must not count.
  const isGated = run.phase.kind === "closing" || isOffer || needsEarlyGate(run);
  if (isGated) await showVerdict(context, "final", head);
  // Where only its gate changes, proposing it would reopen what somebody has just closed.
  const known = draft && isDraftGated(run) && !isFinalClosed(run) && finalNumberOf(run);
  const made = known ? ok(known) : await github.propose(wanted);
  if (!made.ok) {
    if ((await github.head(wanted.head)) === null) return [missingBranchEvent(run, now())];
    if ((await github.head(wanted.base)) === null) throw branchGoneError(wanted.base);
    const message = `GitHub refused the final pull request: ${made.error.because}`;
    throw new OutsideError(message, { outcome: "none", lasting: !made.error.mayLag });
  }
  // Even one that the journal does not know may be an earlier offer, whose answer was lost.
  if (isFullyDescribed(run, isEarly))
    await github.describe(made.value, { ...wanted, draft: isEarly || wanted.draft });
  if (!draft) await closeMergedUnits(action, context);
  const posted = isGated && draft && { gate: { head, standing: finalStandingOf(run) } };
  return [
    {
      kind: "finalOpened",
      at: now(),
      pull: made.value,
      draft,
      ...posted,
      ...(isOffer && { isOffer }),
    },
  ];
};

export const reopenFinal: Performer<"reopenFinal"> = async ({ head }, context) => {
  const { run, github, now } = context;
  // If the branch exists at another commit, a person pushed to it, which the next poll finds.
  await github.createBranch(run.branch.name, head);
  const made = await github.propose(await pullDraft(context, "final"));
  if (made.ok) return [{ kind: "finalReopened", at: now(), pull: made.value }];
  throw new OutsideError(made.error.because, { outcome: "none", lasting: !made.error.mayLag });
};

/** Closes the units that GitHub did not mark as merged. */
async function closeMergedUnits(action: ActionOf<"openFinal">, { run, github }: GitHubContext) {
  const left = (await github.openPulls(run.branch.name)).filter((open) =>
    run.units.some(
      ({ pull, phase }) =>
        pull === open.number && phase.kind === "merged" && phase.head === open.head,
    ),
  );
  if (left.length > 0)
    requireSecondLook(run, action, "GitHub does not show all units as merged yet");
  for (const { number } of left) await github.close(number);
}

const branchGoneError = (branch: string): OutsideError =>
  lastingError(`the branch ${branch} does not exist; create it again, then \`/quorum retry\``);

const fewWritesText =
  "GitHub's rate limit for this hour is more than half used. If it runs out, the work and this " +
  "comment pause for up to an hour, and then go on by themselves";

/** Writes the status comment, with what only this process knows of the work in progress. */
export const publishStatus: Performer<"publish"> = async ({ revision }, context) => {
  const { run, github, now } = context;
  if (run.started.check) {
    const comment = await (run.started.check.pulls ? publishVote : publishCheck)(context);
    return [{ kind: "published", at: now(), revision, comment }];
  }
  const steps = workInProgress(context.loaded, context.runs.loaded);
  // Pushes and pull requests need the last writes. The old count makes the edit due again later.
  const isOnlyProgress =
    run.status.published?.revision === revision && (hasAgentsAtWork(run) || steps.length > 0);
  const isShortOfWrites = github.isShortOfWrites?.();
  if (run.status.published && isOnlyProgress && isShortOfWrites) {
    const { comment, progress = 0 } = run.status.published;
    return [{ kind: "published", at: now(), revision, comment, progress }];
  }
  const { issue, run: id } = run.started;
  const atWork = { run: await withUnpushedChanges(context), steps: context.loaded.steps };
  const live = liveStatusOf(atWork, context.runs.loaded, now());
  // Once the writes are used up, nothing can say so.
  const mayPause = isShortOfWrites && run.started.backlog && run.phase.kind === "units";
  const text = statusComment(live.run, mayPause ? fewWritesText : live.wait);
  const comment = await github.comment(issue.number, statusMarker(id), text);
  const shown = { at: now(), revision, comment, progress: progressOf(run) };
  return [{ kind: "published", ...shown, ...(await postNotices(context, comment)) }];
};

/**
 * Writes the comments that notify people. Throws OutsideError; a retry finds them by their markers.
 * @param status the id of the status comment, to which they link.
 * @returns the fields for the `published` event.
 */
async function postNotices({ run, github }: GitHubContext, status: number) {
  const { number } = run.started.issue;
  const page = github.url ? `${github.url}/issues/${number}` : "";
  const notices = noticesOf(run, `${page}#issuecomment-${status}`);
  if (notices === null) return {};
  // After a crash or a failure, the status comment may have been created without these words.
  const isCreated =
    run.status.published === null && run.resumedAt === null && !run.retries.has("publish");
  for (const { marker, body, pull } of isCreated ? [] : notices.comments) {
    // A locked conversation takes no new comment, which is no reason to block the run.
    await github.comment(pull ?? number, marker, body).catch(ifLasting(() => {}));
  }
  return { asked: notices.asked };
}
