// The actions on a unit's branch and pull request, from the push to the gate's check.
import { pushToRemember, unrecordedPush } from "./unrecorded-push.ts";
import type { Sha } from "../../core/kernel.ts";
import { commitMessage } from "../../core/report/commit.ts";
import { gateCheck } from "../../core/report/gate.ts";
import { unitPull } from "../../core/report/pull-request.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { branchOf } from "../../features/child-runs/run/parent.ts";
import { gateCheckId, gateName } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import { completes } from "../../core/run/unit/completing.ts";
import { deferralOf } from "../../core/run/unit/deferral.ts";
import { draftsInto, isDraft } from "../../core/run/unit/drafts.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { runsWorkflows } from "../../core/run/unit/verdict.ts";
import { approversOf } from "../../core/run/unit/approval.ts";
import { pollCi } from "./ci.ts";
import { newReviews } from "../../features/review-comments/engine/new-reviews.ts";
import type { TreeContext, GitHubContext, Outcome } from "./context.ts";
import {
  adopted,
  branchElsewhere,
  displaced,
  lookTwice,
  missingBranch,
  pushedTo,
} from "./outside-changes.ts";
import { OutsideError, type PullDraft } from "../ports.ts";

export async function push(action: ActionOf<"push">, context: TreeContext): Outcome<"push"> {
  const { run, github, trees, now } = context;
  const { unit, attempt, onto } = action;
  const state = run.units[unit];
  if (!state || state.phase.kind !== "elected") return [];
  const target = await github.head(run.branch.name);
  if (target === null) return [missingBranch(run, now())];
  if (!run.branch.heads.includes(target)) return [{ kind: "lineMoved", at: now(), head: target }];
  const built = await trees.built(run, unit, onto);
  const before = state.pull === null ? null : await github.pull(state.pull);
  if (before?.state === "merged") return adopted(unit, before, context);
  if (!built.ok) {
    const own = await pushToRemember(unit, context);
    if (!own && before?.state === "open" && before.head !== state.branch) {
      return [pushedTo(unit, attempt, before.head, now())];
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
  const earlier = await unrecordedPush(unit, head, context);
  if (earlier) return [earlier];
  const detail = `somebody else moved ${branch}; \`/quorum retry\` builds on top of it`;
  return [await displaced(unit, { because: "branch moved", detail }, context)];
}

/** A merge commit only where the branch lacks `onto`: linear history and rebasing allow none. */
async function parentsOf({ branch, manual }: UnitState, onto: Sha, { github }: GitHubContext) {
  if (branch === null) return [onto] as const;
  const isCurrent = !manual && (await github.compare(onto, branch)).base === onto;
  return isCurrent ? ([branch] as const) : ([branch, onto] as const);
}

const pullDraft = (run: Run, unit: number): PullDraft => ({
  ...unitPull(run, unit),
  head: branchOf(run, unit),
  base: run.branch.name,
  draft: isDraft(run, unit),
});

/** GitHub may not show the unit's latest push everywhere yet. */
function isJustPushed({ run, now }: GitHubContext, { phase }: UnitState): boolean {
  const push = phase.kind === "elected" ? phase.push : null;
  return push !== null && now() < push.at + run.started.pace.quietMs;
}

export async function open(action: ActionOf<"open">, context: GitHubContext): Outcome<"open"> {
  const { run, github, now } = context;
  const { unit } = action;
  const state = run.units[unit];
  if (!state) return [];
  const draft = pullDraft(run, unit);
  const fixes = completes(run, unit) && ({ saysFixes: true } as const);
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
  return [await displaced(unit, { because: "pull closed", detail }, context)];
}

export async function pollPull(
  action: ActionOf<"pollPull">,
  context: TreeContext,
): Outcome<"pollPull"> {
  const { run, github, now } = context;
  const { unit, head } = action;
  const state = run.units[unit];
  if (!state || state.pull === null) return [];
  const pull = await github.pull(state.pull);
  const { attempt } = state;
  if (pull.state === "merged") return adopted(unit, pull, context);
  if (pull.state !== "open") {
    const detail = `somebody closed #${state.pull}; \`/quorum retry\` opens it again`;
    return [await displaced(unit, { because: "pull closed", detail }, context)];
  }
  if (pull.head !== head) {
    // A pull request learns of a push after its branch does.
    const isBehind = (await github.head(branchOf(run, unit))) === head;
    if (isBehind || isJustPushed(context, state)) {
      throw new OutsideError(`#${state.pull} does not show the latest push yet`, {
        outcome: "none",
      });
    }
    const own = await unrecordedPush(unit, pull.head, context);
    return [own ?? pushedTo(unit, attempt, pull.head, now())];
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
  const ci = await pollCi({ ...asked, branch: branchOf(run, unit) }, context);
  // A re-run would test the same commits, so the unit is rebuilt on the fix.
  const moved = ci.excused?.fixedAt ? await branchElsewhere(context) : null;
  return [
    ...(await newReviews(state.pull, pull, context)),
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
  const found = await github.mergeState(state.pull);
  const resumed = { kind: "mergeResumed", at: now(), unit } as const;
  if (found === "closed" || found === (deferred.queued ? "queued" : "blocked")) return [];
  if (!deferred.queued) return [resumed];
  lookTwice(run, action, `#${state.pull} has left the merge queue, but is not shown as merged yet`);
  const detail =
    `#${state.pull} was removed from the merge queue, and its page says why; ` +
    "`/quorum retry` makes a new attempt";
  const what = { at: now(), unit, attempt: state.attempt, detail, head: null };
  return [resumed, { kind: "displaced", because: "dequeued", ...what } as const];
}

export async function postGate(
  action: ActionOf<"postGate">,
  context: GitHubContext,
): Outcome<"postGate"> {
  const { run, github, now } = context;
  const { unit, head, conclusion } = action;
  const planUnit = run.plan.units[unit];
  if (!planUnit) return [];
  const pull = run.units[unit]?.pull;
  // Now a person is really asked, so it is no longer a draft.
  if (pull && conclusion === "action_required" && draftsInto(run, run.branch.name)) {
    await github.describe(pull, pullDraft(run, unit));
  }
  await github.check({
    head,
    name: gateName,
    externalId: gateCheckId(run.started.run, planUnit.id, head),
    status: "completed",
    conclusion,
    ...gateCheck(run, unit),
  });
  return [{ kind: "gatePosted", at: now(), unit, head, conclusion }];
}
