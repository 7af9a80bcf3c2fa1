// The actions on the run as a whole: its branch and its final pull request.
import { ok, type Sha } from "../../core/kernel.ts";
import { isDraftGated, needsEarlyGate } from "../../core/pull-request/next.ts";
import { finalStandingOf } from "../../core/pull-request/record.ts";
import {
  finalNumberOf,
  isFinalClosed,
  isFinalOffered,
  isSingle,
} from "../../core/pull-request/state.ts";
import { isFullyDescribed } from "../../core/report/pull-request.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { Tree } from "../../core/tree.ts";
import { offersFinishedParts } from "../../features/backlog/run/offer.ts";
import { lastingError, OutsideError } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import type { GitHubContext, Performer, TreeContext } from "./context.ts";
import { showVerdict } from "./gate.ts";
import { detectBranchMove, missingBranchEvent, requireSecondLook } from "./outside-changes.ts";
import { pullDraft } from "./pull-request.ts";

export const openBranch: Performer<"openBranch", TreeContext> = async (action, context) => {
  const { run, github, now } = context;
  const { base, config } = run.started;
  if (isSingle(run) || config.merge.into === "base") {
    // GitHub may not show a parent's latest merge yet.
    const head = run.started.parent ? action.at : await github.head(base.branch);
    if (head === null) throw branchGoneError(base.branch);
    return [{ kind: "lineOpened", at: now(), head }];
  }
  const made = await github.createBranch(run.branch.name, await branchStartOf(action.at, context));
  if (made.ok) return [{ kind: "lineOpened", at: now(), head: made.value }];
  const head = await github.head(run.branch.name);
  if (head === null) throw branchGoneError(run.branch.name);
  return [{ kind: "lineOpened", at: now(), head }];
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
  // Only the head that was verified and measured may be proposed.
  const elsewhere = draft && !run.branch.measured ? null : await detectBranchMove(context);
  if (elsewhere !== null) return [elsewhere];
  const isOffer = draft && (offersFinishedParts(run) || isFinalOffered(run));
  const isEarly = draft && !isOffer;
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
  const gate = isGated && draft && { gated: head, standing: finalStandingOf(run) };
  return [
    {
      kind: "finalOpened",
      at: now(),
      pull: made.value,
      draft,
      ...gate,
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
