// The actions on a unit's branch and pull request, from the push to the merge.
import { definedFields, type Sha } from "../../core/kernel.ts";
import {
  completesRun,
  isDraft,
  isDraftTarget,
} from "../../core/pull-request/merge-order-and-drafts.ts";
import { branchOf, pullRequestOf, verdictOf } from "../../core/pull-request/record.ts";
import { isSingle, type PullPlace } from "../../core/pull-request/state.ts";
import { finalPull, unitPull } from "../../core/report/pull-request.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { isOwnBranch } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { commitByRules } from "../tree/conventions.ts";
import { commitsOfPush } from "../editor/actions.ts";
import { withMissingWork } from "./final-pull-request.ts";
import { retryUntilLoaded } from "../journal/fold.ts";
import { lastingError, passingError, type PullDraft } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import type {
  ActionContext,
  ActionOutcome,
  GitHubContext,
  Performer,
  TreeContext,
} from "./context.ts";
import {
  adoptMerge,
  detectBranchMove,
  diagnoseDisplacement,
  findUnrecordedPush,
  foreignPushEvent,
  isJustPushed,
  isKnownHead,
  missingBranchEvent,
  recognizeOwnPush,
} from "./outside-changes.ts";
import { pollPullRequest } from "./poll-pull-request.ts";
import { withFilesOfPull } from "./shown-diffs.ts";

export const pushUnit: Performer<"push"> = async (action, context) => {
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
      return [await foreignPushEvent(unit, before.head, context)];
    }
    const why = { because: "stale", detail: built.error, head: null } as const;
    return [...(own ? [own] : []), { kind: "displaced", at: now(), unit, attempt, ...why }];
  }
  if (state.manual?.base === onto && state.manual.head === state.branch) {
    return [{ kind: "pushed", at: now(), unit, attempt, head: state.branch, onto }];
  }
  const branch = branchOf(run, unit);
  const parents = await parentsOf(state, onto, context);
  // No empty commit: it would not cure what failed, and its message may be refused again.
  const same = state.branch && !parents[1] && (await trees.at(run, state.branch));
  if (state.branch && same && changesBetween(same, built.value.tree).length === 0)
    return [{ kind: "pushed", at: now(), unit, attempt, head: state.branch, onto }];
  const draft = { branch, parents, onto, changes: built.value.changes, expected: state.branch };
  const pushed = await commitByRules(
    { ...draft, ...(await commitsOfPush(action, context)) },
    context,
  );
  if (pushed.ok) return [{ kind: "pushed", at: now(), unit, attempt, head: pushed.value, onto }];
  const head = await github.head(branch);
  if (head === state.branch) {
    throw passingError(`GitHub does not show yet where ${branch} moved`);
  }
  const earlier = await recognizeOwnPush(unit, head, context);
  if (earlier) return [earlier];
  const detail = `somebody else moved ${branch}; \`/quorum retry\` builds on top of it`;
  return [await diagnoseDisplacement(unit, { because: "branch moved", detail }, context)];
};

/** A merge commit only where the branch lacks `onto`: linear history and rebasing allow none. */
async function parentsOf({ branch, manual }: UnitState, onto: Sha, { github }: GitHubContext) {
  if (branch === null) return [onto] as const;
  const isCurrent = !manual && (await github.compare(onto, branch)).base === onto;
  return isCurrent ? ([branch] as const) : ([branch, onto] as const);
}

/** The run of an issue of a backlog, which alone can describe its work; null for any other unit. */
export async function readBacklogChild(
  { run, runs }: ActionContext,
  unit: number,
): Promise<Run | null> {
  const id = run.started.backlog && run.units[unit]?.child?.run;
  return id ? await retryUntilLoaded(() => runs.read(id)) : null;
}

/** The pull request as GitHub is to show it. @param isEarly the final one is not ready yet. */
export async function pullDraft(
  context: ActionContext,
  place: PullPlace,
  isEarly = false,
): Promise<PullDraft> {
  const { branch: head, target: base, head: commit } = pullRequestOf(context.run, place);
  const closesIssues = place === "final" || isSingle(context.run);
  const known = await withFilesOfPull(place, context);
  const run = closesIssues ? await withMissingWork(commit, { ...context, run: known }) : known;
  if (place === "final") {
    // A workflow's token starts no CI by marking a pull request as ready.
    const mustBeReady = run.started.workflowToken && run.started.ciSkipsDrafts;
    const draft = !mustBeReady && (isEarly || isDraftTarget(run, base));
    return { ...(isSingle(run) ? unitPull(run, 0) : finalPull(run, isEarly)), head, base, draft };
  }
  const part = await readBacklogChild(context, place);
  const made = run.units[place]?.child?.view?.head ?? null;
  const child =
    part &&
    (await withMissingWork(made, {
      ...context,
      run: { ...part, ...definedFields({ shown: run.shown }) },
    }));
  const ofChild = child && (isSingle(child) ? unitPull(child, 0) : finalPull(child));
  return { ...(ofChild ?? unitPull(run, place)), head, base, draft: isDraft(run, place) };
}

export const openUnitPull: Performer<"open"> = async (action, context) => {
  const { run, github, now } = context;
  const { unit } = action;
  const state = run.units[unit];
  if (!state) return [];
  const draft = await pullDraft(context, unit);
  const fixes = completesRun(run, unit) && ({ saysFixes: true } as const);
  const opened = { kind: "opened", unit, attempt: state.attempt, ...fixes } as const;
  if (state.pull !== null) {
    await github.describe(state.pull, draft);
    return [{ ...opened, at: now(), pull: state.pull }];
  }
  const made = await github.propose(draft);
  if (made.ok) return [{ ...opened, at: now(), pull: made.value }];
  if (made.error.mayLag && isJustPushed(context, state)) {
    throw passingError(`GitHub does not show ${draft.head} yet`);
  }
  const detail = `${made.error.because}; \`/quorum retry\` tries it again`;
  return [await diagnoseDisplacement(unit, { because: "pull closed", detail }, context)];
};

/** Only a run that starts with a workflow's token finds out which workflows that cannot start. */
const tokenChangedText =
  "this run began with an App's token. With the workflow's token, `push` workflows may not have " +
  "run, so nothing is merged into the base branch. Give Quorum the App's token again";

export const mergeUnit: Performer<"merge", TreeContext> = async (action, context) => {
  const { run, github, now } = context;
  const { unit, pass } = action;
  const state = run.units[unit];
  if (!state || verdictOf(run, unit).kind !== "open") return [];
  if (github.usesWorkflowToken && !run.started.workflowToken && !isOwnBranch(pass.target)) {
    throw lastingError(tokenChangedText);
  }
  const readAt = now();
  const target = await github.head(run.branch.name);
  // A merge queue brings the pull request up to date itself, and its base is seldom still.
  const hasQueue = async () => target !== null && (await github.rules(run.branch.name)).mergeQueue;
  if (target !== pass.onto && (isOwnBranch(run.branch.name) || !(await hasQueue()))) {
    const pull = await github.pull(pass.pull);
    if (pull.state === "merged") return adoptMerge(unit, pull, context);
    if (target !== null && isKnownHead(run, target, readAt)) {
      throw passingError("GitHub still shows an older head of the target branch");
    }
    const at = now();
    return [
      target === null ? missingBranchEvent(run, at) : { kind: "branchMoved", at, head: target },
    ];
  }
  const done = await github.merge(pass);
  if (done.ok) {
    const commit = done.value;
    return [{ kind: "merged", at: now(), unit, head: pass.head, commit, targetHead: commit }];
  }
  if (typeof done.error === "object") {
    return [{ kind: "mergeDeferred", at: now(), unit, head: pass.head, ...done.error }];
  }
  if (done.error === "head moved") return findMovedBranch(action, context);
  const latest = await github.head(run.branch.name);
  if (latest !== null && latest !== pass.onto && !run.branch.heads.includes(latest)) {
    return [{ kind: "branchMoved", at: now(), head: latest }];
  }
  const because = "pull closed";
  const what =
    done.error === "retargeted"
      ? `#${pass.pull} was not merged, because its base branch was changed`
      : `GitHub did not merge #${pass.pull} (${done.error})`;
  const detail = `${what}; \`/quorum retry\` tries again`;
  return [await diagnoseDisplacement(unit, { because, detail }, context)];
};

/** Finds out whether the unit's branch or the target branch moved during a merge. */
async function findMovedBranch(
  action: ActionOf<"merge">,
  context: TreeContext,
): ActionOutcome<"merge"> {
  const { run, github, now } = context;
  const { unit, pass } = action;
  const events = await pollPullRequest({ kind: "pollPull", unit, head: pass.head }, context);
  const changes = events.filter(
    (one) =>
      one.kind !== "pullPolled" && one.kind !== "reviewsSeen" && one.kind !== "requestsEnded",
  );
  if (changes.length > 0) return changes;
  const target = await github.head(run.branch.name);
  if (target === null || !run.branch.heads.includes(target)) {
    return [{ kind: "branchMoved", at: now(), head: target }];
  }
  const message = "GitHub refused the merge because a head moved, and does not show yet which";
  throw passingError(message);
}

export const dequeueUnit: Performer<"dequeue", GitHubContext> = async (
  { unit, pull },
  { github, now },
) => {
  await github.dequeue(pull);
  return [{ kind: "mergeResumed", at: now(), unit }];
};
