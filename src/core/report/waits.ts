// What a unit is waiting for, as one line of unescaped text.
import { childWait } from "../../features/child-runs/report/wait.ts";
import { heldPushAsk, heldPushWords } from "../held-pushes/report.ts";
import { heldPushOfUnit } from "../held-pushes/run.ts";
import { excuseAsk } from "../../features/red-ci/report.ts";
import { delays } from "../../features/tables/waits.ts";
import { isOpenPull, unmetAsk } from "../review-comments/report.ts";
import { openRounds, unmetRounds } from "../review-comments/run/remarks.ts";
import { isChild } from "../brief/brief.ts";
import type { Deferral } from "../ci/branch-rules.ts";
import type { Election, OpenElection, Role, Seat } from "../election/election.ts";
import { shortSha, unreachable } from "../kernel.ts";
import { deferralOf } from "../pull-request/deferred-merge.ts";
import { followsRebuild, needsPerson, type GateCondition } from "../pull-request/gate.ts";
import { nextToMerge, unitHoldingPushes } from "../pull-request/merge-order-and-drafts.ts";
import { verdictOf } from "../pull-request/record.ts";
import { redFlags } from "../red-flags/table.ts";
import { dueActionsIn } from "../run/next.ts";
import { questionOf } from "../run/question.ts";
import type { Run } from "../run/state.ts";
import { countBrief, countElection } from "../run/unit/count.ts";
import { parkedBehind } from "../assembly-line/waiting.ts";
import {
  electedPhaseOf,
  hasManualCommits,
  type UnitPhase,
  type UnitState,
} from "../run/unit/state.ts";
import { chooseAsk, ciBlockOf, readableCause, remedyOf } from "./blocked.ts";
import { budgetAsk } from "./budget.ts";
import { code } from "./markdown.ts";
import { many } from "./numbers.ts";
import { wait, type Wait } from "./parts.ts";
import { approvalRequest } from "./workflow-token-notes.ts";

const blockedAsk = "Fix the cause, then comment `/quorum retry`.";
const manualAsk =
  "Quorum keeps manual commits. When the branch is ready, comment `/quorum retry` to verify it.";
const resumeAsk = "To verify the same winner again, comment `/quorum retry`.";
const retryAsk = "For new answers, comment `/quorum retry`.";

type Phase<K extends UnitPhase["kind"]> = Extract<UnitPhase, { readonly kind: K }>;

/** `u2`, or `Issue 12` in a backlog, to begin a sentence. */
export function unitName({ plan }: Run, i: number): string {
  const { id = "", issue } = plan.units[i] ?? {};
  return issue ? `Issue ${issue}` : id;
}

export const delayOf = (run: Run, i: number) => delays.find(({ holds }) => holds(run, i));

/** What unit `i` waits for as the run stands. An index outside the plan waits for nothing. */
export function unitWait(run: Run, i: number): Wait {
  const state = run.units[i];
  if (!state) return wait("nothing", "is not in the plan");
  const { phase } = state;
  const need = parkedBehind(run, i);
  if (need !== null) {
    const what = `is waiting for ${need} to be merged`;
    return wait("units", phase.kind === "elected" ? `has a winner, and ${what}` : what);
  }
  switch (phase.kind) {
    case "waiting":
      return needsWait(run, i);
    case "voting": {
      const delay = delayOf(run, i);
      if (delay) return delay.wait(run, i, unitWait);
      const { on, what } = unitPending(run, i);
      return wait(on, `is waiting for ${what}`);
    }
    case "child":
      return childWait(run, i, unitWait);
    case "elected":
      return electedWait(run, i, state, phase);
    case "merged":
      return wait("nothing", `is merged as ${shortSha(phase.commit)}`);
    case "briefing": {
      const what = briefPending(run, phase.election);
      return {
        ...wait("agents", `is waiting for ${what} for a new plan: ${phase.cause}`),
        briefly: "is being planned again",
      };
    }
    case "blocked":
      return blockedWait(run, i, state, phase);
    default:
      return unreachable(phase);
  }
}

function blockedWait(run: Run, i: number, state: UnitState, phase: Phase<"blocked">): Wait {
  const ask = askOf(run, i, state, phase);
  const onCi = ask === blockedAsk || ask.endsWith(retryAsk) ? ciBlockOf(run, i, phase.cause) : null;
  if (onCi) return wait("person", onCi.words, onCi.ask);
  const cause = ask === manualAsk ? phase.cause.replace(/; `\/quorum retry` .*/u, "") : phase.cause;
  return wait("person", `is blocked: ${readableCause(cause)}`, ask);
}

function askOf(run: Run, i: number, state: UnitState, phase: Phase<"blocked">): string {
  const planned = run.plan.units[i];
  if (phase.question) {
    return questionOf(run)?.unit === i ? chooseAsk(phase.question) : "Its question comes next.";
  }
  if (phase.paused) {
    return `${budgetAsk(run, phase.paused.budget)} \`/quorum retry\` renews the budget.`;
  }
  if (state.branch !== null && (state.takeover || hasManualCommits(state))) return manualAsk;
  const [request] = openRounds(run, i);
  if (request && isOpenPull(run, request.pull)) return unmetAsk(run, request);
  if (!planned || !isChild(planned)) {
    const remedy = remedyOf(run, i);
    return remedy === null ? blockedAsk : `${remedy} ${phase.resumes ? resumeAsk : retryAsk}`;
  }
  const ask = blockedAsk.slice(0, -1);
  if (state.repairs && state.child?.spent) return `${ask}: a new run takes up its work.`;
  return state.child?.spent === false
    ? `${ask}: the child run's changes are reapplied to the run branch.`
    : `${ask}: it starts another child run.`;
}

function needsWait(run: Run, i: number): Wait {
  const needs = run.plan.units[i]?.needs ?? [];
  const open = needs.filter((id) => {
    const need = run.plan.units.findIndex((unit) => unit.id === id);
    return run.units[need]?.phase.kind !== "merged";
  });
  if (open.length === 0 && run.started.backlog) return wait("units", "is waiting for its turn");
  if (open.length === 0) return wait("GitHub", `is waiting for the branch ${run.branch.name}`);
  return wait("units", `is waiting for ${open.join(", ")} to be merged`);
}

function electedWait(run: Run, i: number, state: UnitState, phase: Phase<"elected">): Wait {
  for (const { action } of dueActionsIn(run, i)) {
    switch (action.kind) {
      case "verify":
        return {
          ...wait("sandbox", `is being verified on ${shortSha(action.onto)}`),
          briefly: "is being tested",
        };
      case "edit":
        return wait("sandbox", "is being ordered into commits");
      case "describe":
        return wait("agents", "is being described");
      case "measure":
        return wait("sandbox", `is being measured on ${shortSha(action.onto)}`);
      case "pushFinal":
        return wait("GitHub", `is being pushed onto ${shortSha(action.head)}`);
      case "push":
        return wait("GitHub", `is being pushed onto ${shortSha(action.onto)}`);
      case "open": {
        const what =
          state.pull === null
            ? `its pull request to be opened at ${shortSha(action.head)}`
            : `#${state.pull} to be updated for attempt ${state.attempt}`;
        return wait("GitHub", `is waiting for ${what}`);
      }
      case "postGate":
        if (action.conclusion !== "success") break;
        return wait("GitHub", "is waiting for the gate's check to be posted");
      case "merge":
        return wait("GitHub", `is being merged at ${shortSha(action.pass.head)}`);
    }
  }
  const held = heldPushOfUnit(run, i);
  if (held) return wait("person", heldPushWords(held), heldPushAsk(run, held));
  if (phase.push === null) return queuedWait(run);
  const deferred = deferralOf(state);
  if (deferred?.queued) return wait("GitHub", "is in the merge queue");
  const verdict = verdictOf(run, i);
  const open = verdict.conditions.find((c) => c.state !== "holds");
  const turn = nextToMerge(run);
  const first = turn === null || turn === i ? "" : `, after ${run.plan.units[turn]?.id ?? ""}`;
  if (!open && deferred) return deferralWait(run, `#${state.pull ?? ""}`, deferred);
  if (!open) return wait("units", `is waiting for its turn to merge${first}`);
  if (phase.push.onto !== run.branch.head && open.kind === "current") {
    const waiting = verdict.conditions.filter((c) => c.state !== "holds" && !followsRebuild(c));
    const others = waiting.find((c) => c !== open);
    if (others && !(others.kind === "ci" && phase.status?.unapproved))
      return conditionWait(run, state, phase.push.head, others);
    return wait("units", `is waiting for its turn to be rebased on the run branch${first}`);
  }
  return conditionWait(run, state, phase.push.head, open);
}

function deferralWait({ branch }: Run, pull: string, { because, isStacked }: Deferral) {
  const ask = (words: string, deed: string) =>
    wait("person", `${words}: ${because}`, `${deed}. Quorum then merges it.`);
  if (isStacked)
    return ask("is not merged", `Unstack ${pull}, with ${code(branch.name)} as its base`);
  const needsReview = /^At least \d+ approving review/u.test(because);
  const deed = needsReview ? "Review and approve" : "Satisfy them on";
  return ask(`is waiting for the rules of ${branch.name}`, `${deed} ${pull}`);
}

/** Why a unit is not pushed yet. */
function queuedWait(run: Run): Wait {
  const ahead = unitHoldingPushes(run);
  if (ahead !== null) {
    const on = unitWait(run, ahead).on === "person" ? "person" : "units";
    return wait(on, `is queued behind ${run.plan.units[ahead]?.id ?? ""}`);
  }
  const { openPullsMax } = run.started.config.limits;
  const out = run.active.filter((j) => electedPhaseOf(run.units[j])?.push);
  if (out.length < openPullsMax) return wait("units", "is queued behind another unit");
  const isFull = out.filter((j) => unitWait(run, j).on === "person").length >= openPullsMax;
  const limit = `is queued: only ${many(openPullsMax, "pull request")} may be open at a time`;
  return wait(isFull ? "person" : "units", limit);
}

function conditionWait(
  run: Run,
  state: UnitState,
  head: Phase<"merged">["head"],
  open: GateCondition,
): Wait {
  const pull = state.pull === null ? "the pull request" : `#${state.pull}`;
  const { status, won } = state.phase.kind === "elected" ? state.phase : {};
  if (open.kind === "ci" && needsPerson(open)) {
    const request = approvalRequest(run, state.pull, status?.unapproved ?? []);
    return { ...wait("person", "is waiting for approval to run CI"), ...request };
  }
  const excused = status?.excused;
  if (open.kind === "ci" && excused) {
    const ask = excuseAsk(run, excused, state.pull);
    return wait(ask ? "person" : "CI", `is waiting because ${open.detail}`, ask);
  }
  if (open.kind === "ci") {
    const names = run.started.config.checks.required.map((check) => check.name).join(", ");
    const briefly = "is waiting for CI";
    const words = `${briefly}${names ? ` ${names}` : ""} on ${shortSha(head)}: ${open.detail}`;
    // A wait that Quorum will end by itself says so.
    return {
      ...wait("CI", words),
      briefly: status?.left
        ? `is waiting for ${status.left}`
        : status?.confirmAt
          ? `${briefly} (${open.detail})`
          : briefly,
    };
  }
  if (open.kind === "approval") {
    const ask = `Review ${pull} and approve it, or request changes.`;
    // The terminal lists the meanings of flags by itself.
    const flag = run.started.notifies && redFlags.find(({ id }) => won?.flags.includes(id));
    const meaning = flag ? `. ${flag.explain.replace(/\.$/u, "")}` : "";
    return wait("person", `is waiting because ${open.detail}${meaning}`, ask);
  }
  if (open.kind === "waivable" && needsPerson(open)) {
    const ask = `Approve ${pull} to accept the result, or comment \`/quorum stop\`.`;
    return wait("person", `needs approval: ${open.detail}`, ask);
  }
  if (open.kind === "acceptance") {
    const ask = `Review ${pull}, then approve it or request changes.`;
    return wait("person", `is waiting for a person: ${open.detail}`, ask);
  }
  if (open.kind === "reviews" && needsPerson(open)) {
    const ask = `On ${pull}, dismiss the review or approve; or comment \`/quorum stop\`.`;
    return wait("person", `is waiting because changes were ${open.detail}`, ask);
  }
  const [unmet] = unmetRounds(run, state.pull);
  if (open.kind === "requests" && unmet)
    return wait("person", `is waiting because ${open.detail}`, unmetAsk(run, unmet));
  if (open.kind === "work") return wait("agents", `is waiting for ${open.detail}`);
  const { name } = open;
  if (open.state === "waits")
    return wait("GitHub", `is waiting for the status of ${pull}: ${name}`);
  return wait("person", `cannot be merged: ${name}: ${open.detail}`, "Comment `/quorum why`.");
}

// What an open election waits for, in a few words.

/** What a sample of each role is called. */
export const sampleNames: Readonly<Record<Role, string>> = {
  reading: "reading",
  brief: "proposal",
  approval: "ballot",
  tests: "test suite",
  code: "solution",
  examine: "examination",
  vote: "vote",
  script: "comparison script",
  review: "review",
  repair: "fix",
  amend: "test update",
};

export const sampleName = ({ role, round, n }: Seat): string =>
  role === "examine" && round > 0 ? `correction ${round}` : `${sampleNames[role]} ${n + 1}`;

function pendingText({ tasks, observing }: OpenElection): string {
  const samples = [...Map.groupBy(tasks, ({ role }) => role)].map(([role, { length }]) =>
    many(length, sampleNames[role]),
  );
  const runs = observing.length > 0 ? [many(observing.length, "sandbox run")] : [];
  return [...samples, ...runs].join(" and ");
}

/** `2 ballots`: what the election of a brief waits for. */
export function briefPending(run: Run, election: Election): string {
  const result = countBrief(run, election);
  return result.kind === "open" ? pendingText(result) : "the count";
}

/** Who the election of unit `i` waits for, and for what: `3 solutions and 2 test suites`. */
export function unitPending(run: Run, i: number) {
  const result = countElection(run, i)?.outcome;
  if (result?.kind !== "open") return { on: "agents", what: "the count" } as const;
  return { on: result.tasks.length > 0 ? "agents" : "sandbox", what: pendingText(result) } as const;
}
