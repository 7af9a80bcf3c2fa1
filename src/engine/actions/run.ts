// The actions on the run as a whole: its branch and its final pull request.
import { optionalUnlessRequired } from "../../core/ci/branch-rules.ts";
import { readingOf } from "../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../core/kernel.ts";
import { gatheredDoubts } from "../../core/pull-request/doubts.ts";
import { isDraftTarget } from "../../core/pull-request/merge-order-and-drafts.ts";
import { finalNumberOf, isSingle } from "../../core/pull-request/state.ts";
import { fullEvidence } from "../../core/report/full-evidence.ts";
import { finalPull, isFullyDescribed } from "../../core/report/pull-request.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { gateCheckId, gateName, runBranch } from "../../core/run/names.ts";
import type { Tree } from "../../core/tree.ts";
import { finalGate } from "../../features/final-pull-request/report.ts";
import { OutsideError } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import type { ActionOutcome, GitHubContext, TreeContext } from "./context.ts";
import { detectBranchMove, missingBranchEvent, requireSecondLook } from "./outside-changes.ts";
import { pollCi } from "./poll-ci.ts";

export async function openBranch(
  action: ActionOf<"openBranch">,
  context: TreeContext,
): ActionOutcome<"openBranch"> {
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
}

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

export async function pollBranch(
  { head }: ActionOf<"pollBranch">,
  context: GitHubContext,
): ActionOutcome<"pollBranch"> {
  const { branch, final } = context.run;
  const { number: pull = null, ci: last } = final;
  // The wait for an approval has no time limit, so it must end with its pull request.
  if (pull && last?.unapproved) {
    const { state } = await context.github.pull(pull);
    if (state === "merged") return [{ kind: "finalOpened", at: context.now(), pull, draft: false }];
    const message = `somebody closed #${pull}; \`/quorum retry\` opens it again`;
    if (state === "closed") throw new OutsideError(message, { outcome: "none", lasting: true });
  }
  const asked = { head, pull, branch: branch.name };
  const ci = await pollCi({ ...asked, last, demanded: true }, context);
  // A person may have pushed a fix, after which CI on this commit no longer matters.
  const moved = ci.ci === "green" ? null : await detectBranchMove(context);
  if (moved?.head) return [moved];
  const failed = ci.ci === "red" && context.run.started.follows && { failed: ci.failed };
  return [{ kind: "lineLooked", at: context.now(), head, ...readingOf(ci), ...failed }];
}

export async function openFinal(
  action: ActionOf<"openFinal">,
  context: GitHubContext,
): ActionOutcome<"openFinal"> {
  const { run, github, now } = context;
  const { draft } = action;
  // Only the head that was verified and measured may be proposed.
  const elsewhere = draft && !run.branch.measured ? null : await detectBranchMove(context);
  if (elsewhere !== null) return [elsewhere];
  const { title, body } = finalPull(run, draft);
  const head = runBranch(run.started.run);
  const base = run.started.base.branch;
  // A workflow's token starts no CI by marking a pull request as ready.
  const mustBeReady = run.started.workflowToken && run.started.ciSkipsDrafts;
  const wanted = {
    head,
    base,
    title,
    body,
    draft: !mustBeReady && (draft || isDraftTarget(run, base)),
  };
  // Otherwise the last unit's passed gate would let the doubts be merged for a moment.
  const isGatedFirst = gatheredDoubts(run).length > 0;
  const isGated = isGatedFirst || run.phase.kind === "closing";
  if (isGatedFirst) await postFinalGate(action, context);
  const made = await github.propose(wanted);
  if (!made.ok) {
    if ((await github.head(head)) === null) return [missingBranchEvent(run, now())];
    if ((await github.head(wanted.base)) === null) throw branchGoneError(wanted.base);
    const message = `GitHub refused the final pull request: ${made.error.because}`;
    throw new OutsideError(message, { outcome: "none", lasting: !made.error.mayLag });
  }
  if (finalNumberOf(run) && isFullyDescribed(run, draft))
    await github.describe(made.value, { ...wanted, draft: draft || wanted.draft });
  if (isGated && !isGatedFirst) await postFinalGate(action, context);
  if (!draft) await closeMergedUnits(action, context);
  const gated = isGated && draft && { gated: action.head };
  return [{ kind: "finalOpened", at: now(), pull: made.value, draft, ...gated }];
}

/**
 * The last unit has the same head, and its passed gate must not count for the final pull request.
 */
async function postFinalGate({ head, draft }: ActionOf<"openFinal">, context: GitHubContext) {
  const { run, github } = context;
  const { parent, run: id } = run.started;
  // The parent updates this check with its own verdict.
  const externalId = gateCheckId(parent?.run ?? id, parent?.unit ?? "final", head);
  await github.check({
    head,
    name: gateName,
    externalId,
    ...optionalUnlessRequired(gateName, run.started.rules),
    ...finalGate(run, draft),
    ...(isFullyDescribed(run, draft) && { text: fullEvidence(run) }),
  });
}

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
  new OutsideError(`the branch ${branch} does not exist; create it again, then \`/quorum retry\``, {
    outcome: "none",
    lasting: true,
  });
