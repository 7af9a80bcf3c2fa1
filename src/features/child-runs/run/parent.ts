// Child runs as their parent sees them. A part that is too large for the plan gets its own run and
// a share of the budget. Its one pull request passes the parent's gate like a unit's.
import { stackOf } from "../../../core/assembly-line/stack.ts";
import { awaitsMilestone, isAhead, isParked } from "../../../core/assembly-line/waiting.ts";
import { isChild } from "../../../core/brief/brief.ts";
import { issueText } from "../../../core/brief/issue.ts";
import { assert, digest, unreachable, type Instant } from "../../../core/kernel.ts";
import { keyOf, type TimedAction } from "../../../core/run/action.ts";
import { budgetLimitOf } from "../../../core/run/child-runs.ts";
import { liftBudgetBlock } from "../../../core/run/commands.ts";
import { runId, type RunId } from "../../../core/run/names.ts";
import { addInterrupted, type SpendSum } from "../../../core/run/spend.ts";
import { topBranchOf, type IssueSnapshot, type Started } from "../../../core/run/started.ts";
import { budgetOf, type Run } from "../../../core/run/state.ts";
import type { Transitions } from "../../../core/run/transition.ts";
import { markStatusStale, withUnit, withUnitAndStatus } from "../../../core/run/unit/plan.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import { ciRouteOf, requirementsOf, usesSandbox } from "../../../core/run/unit/terms.ts";
import { withoutIssueTasks } from "../../backlog/model.ts";
import {
  hasWorkingTests,
  isStranded,
  isTurnUntold,
  overtakenParts,
} from "../../backlog/run/parts.ts";
import { inProject } from "../../backlog/run/projects.ts";
import { adoptResult } from "../../backlog/run/result.ts";
import { withChildContracts } from "../../contracts/run/edits.ts";
import { requirementForChild } from "../../contracts/run/record.ts";
import { expectedUnits } from "../../cost-estimate/run/forecast.ts";
import { decidedText } from "../../../core/messages/prompts.ts";
import { standingDemandsOf } from "../../../core/messages/run/state.ts";
import { rejectionReasonsText } from "../../../core/plan-edits/run/what-approval-covers.ts";
import { specOfPart } from "../../specification/run.ts";
import {
  budgetMeasures,
  childBudget,
  firstGrantOf,
  pollStarvedParts,
  topUpGrant,
} from "./budget.ts";
import type { ChildEvent, ParentRun, TreeProgress } from "./event.ts";
import {
  childBaseOf,
  forgetDroppedPull,
  hasChildNews,
  partsAhead,
  partScopeOf,
  recordChildIssue,
  recordChildOrder,
  recordChildStart,
  recordChildView,
} from "./parallel-parts.ts";
import { maintainerWordsOf } from "../../new-packages/run.ts";
import { listedPart } from "../../backlog/run/parts.ts";
import { changedWorkflowsOf, ciWithSecretsOf } from "../../../core/held-pushes/run.ts";

/** The run after a fact about a child; one about another attempt changes nothing. */
function applyChildEvent(run: Run, event: ChildEvent): Run {
  const before = run.units[event.unit];
  if (event.kind === "childClosed") {
    return withUnitAndStatus(run, event.unit, (state) => forgetDroppedPull(state, event));
  }
  if (before?.attempt !== event.attempt) return run;
  const told = event.kind === "childSeen" ? adoptResult(run, event) : run;
  const next = withUnit(told, event.unit, (state) => applyToUnit(told, state, event));
  if (next === run) return run;
  const promised = event.kind === "childSeen" && event.promised;
  const after = promised ? topUpGrant(next, event.unit, promised) : next;
  const now = after.units[event.unit];
  const isVisible =
    event.kind !== "childSeen" || hasChildNews(before.child?.view ?? null, event.view);
  const counted: Run = { ...after, spend: spendAfter(after, before, now) };
  // What a finished child did not spend may be what the run's own calls waited for.
  return budgetMeasures
    .filter((one) => now?.child && counted.spend.granted[one] < run.spend.granted[one])
    .reduce(
      (all, one) => liftBudgetBlock(pollStarvedParts(all), budgetLimitOf[one]),
      isVisible ? markStatusStale(counted) : counted,
    );
}

function applyToUnit(
  run: Run,
  state: UnitState,
  event: Exclude<ChildEvent, { readonly kind: "childClosed" }>,
): UnitState {
  switch (event.kind) {
    case "childNamed":
      return recordChildIssue(state, event, firstGrantOf(run, event.unit, event.promised));
    case "childStarted":
      return recordChildStart(state, event);
    case "childSeen":
      return recordChildView(state, event, usesSandbox(run));
    case "childTold":
      return recordChildOrder(state, event);
    default:
      return unreachable(event);
  }
}

const zeroSum: SpendSum = { microUsd: 0, tokens: 0 };

/** A child that is in progress holds its grant; one that is over holds what it took. */
function holdOf(state: UnitState | undefined): SpendSum {
  if (!state?.child) return zeroSum;
  const { grant, view } = state.child;
  if (state.phase.kind === "child") return { ...grant, tokens: grant.tokens ?? 0 };
  return view ?? zeroSum;
}

function spendAfter(run: Run, before: UnitState, after: UnitState | undefined): Run["spend"] {
  const { spend } = run;
  const plus = (sum: SpendSum, from: SpendSum, to: SpendSum): SpendSum => ({
    microUsd: sum.microUsd + to.microUsd - from.microUsd,
    tokens: sum.tokens + to.tokens - from.tokens,
  });
  const granted = plus(spend.granted, holdOf(before), holdOf(after));
  const [was, is] = [before.child?.view ?? zeroSum, after?.child?.view ?? zeroSum];
  // The run cannot keep money reserved for its own calls that it has granted to a child.
  const reserved = Math.min(
    spend.reserved,
    Math.max(spend.spent, budgetOf(run).runUsd * 1e6 - granted.microUsd),
  );
  const interruptedInChildren = addInterrupted(
    spend.interruptedInChildren,
    after?.child?.view?.interrupted,
    before.child?.view?.interrupted,
  );
  const children = plus(spend.children, was, is);
  return { ...spend, reserved, granted, children, interruptedInChildren };
}

/** The actions that are due for a unit that a child run implements. */
export function childActions(run: Run, unit: number, state: UnitState): TimedAction[] {
  const { child: known, attempt } = state;
  const findNeeds: TimedAction = [{ kind: "findNeeds", unit, attempt }, 0];
  if (known?.run) {
    const from = isTurnUntold(run, unit) ? 0 : pollAt(run, unit, known.seenAt);
    const poll: TimedAction = [{ kind: "pollChild", unit, attempt }, from];
    return isStranded(run, unit) ? [poll, findNeeds] : [poll];
  }
  if (isParked(run, unit)) return isStranded(run, unit) ? [findNeeds] : [];
  if (run.branch.head === null || run.branch.lost) return [];
  if (known !== null) return [[{ kind: "startChild", unit, attempt }, 0]];
  if (!state.mayOvertake && overtakenParts(run, unit).length > 0) return [findNeeds];
  return partsAhead(run, unit).length === 0 ? [[{ kind: "openChild", unit, attempt }, 0]] : [];
}

/** The review of a milestone may take weeks, and each poll is an event. */
const pollsSkippedMax = 180;

function pollAt(run: Run, unit: number, seenAt: Instant): Instant {
  const rests = awaitsMilestone(run) && isParked(run, unit);
  return seenAt + run.started.pace.pollMs * (rests ? pollsSkippedMax : 1);
}

/** Closes the pull requests that failed child runs left behind. */
export function childClosings(run: Run): TimedAction[] {
  const { phase, started } = run;
  if (phase.kind !== "units" && phase.kind !== "closing" && !started.backlog) return [];
  return run.plan.units.flatMap((planned, unit) => {
    // Merged units count too: a later child run may have succeeded while the first one's is open.
    const dropped = isChild(planned) || planned.duty ? (run.units[unit]?.dropped ?? []) : [];
    return dropped.map(({ attempt, pull }): TimedAction => {
      return [{ kind: "closeChild", unit, attempt, pull }, 0];
    });
  });
}

/** The id is derived from unit and attempt, so starting a child twice starts the same run. */
export function childRunId(run: Run, unit: number, attempt: number): RunId {
  const issue = run.units[unit]?.child?.issue;
  const { repository, run: id } = run.started;
  assert(issue !== undefined && repository !== null, `unit ${unit} has no issue of its own`);
  return runId(repository, issue, digest(`${id}/${unit}/${attempt}`).slice(0, 8));
}

/**
 * How far a run is, counted over the units of all its descendants. A part without a brief is
 * expected to split like the parts beside it that have one.
 */
export function progressOf(run: Run): TreeProgress {
  const sum = { merged: 0, units: 0, unsplit: 0, microUsd: 0, tokens: 0 };
  const parts = { actual: 0, expected: 0, pending: 0 };
  run.plan.units.forEach((unit, i) => {
    const state = run.units[i];
    const [view, isMerged] = [state?.child?.view, state?.phase.kind === "merged"];
    const cost = isMerged ? (view ?? state?.spend) : view?.progress;
    sum.microUsd += cost?.microUsd ?? 0;
    sum.tokens += cost?.tokens ?? 0;
    const inner = isChild(unit) ? view?.progress : { merged: +isMerged, units: 1 };
    if (!inner || inner.units === 0) {
      parts.pending += expectedUnits(unit);
      sum.unsplit += 1;
      return;
    }
    sum.merged += inner.merged;
    sum.units += inner.units;
    sum.unsplit += view?.progress.unsplit ?? 0;
    if (!isChild(unit)) return;
    parts.actual += inner.units;
    parts.expected += expectedUnits(unit);
  });
  const scale = parts.expected === 0 ? 1 : parts.actual / parts.expected;
  return { ...sum, units: sum.units + Math.ceil(parts.pending * scale) };
}

/**
 * The first event of a child run, with all its inputs frozen by the parent. It starts from the
 * parent's run branch and returns there in one pull request. It plans and votes by the parent's
 * rules, within its grant, and the approval of the top run's brief covers it.
 * @param issue the text that it works from; its number is the sub-issue's.
 */
export function childStart(run: Run, unit: number, issue: IssueSnapshot, now: Instant): Started {
  const state = run.units[unit];
  const { branch } = run;
  assert(state?.child != null && branch.head !== null, `unit ${unit} has no child run to start`);
  const { project } = state.child;
  const started = project ? inProject(run.started, project) : run.started;
  const { follows: _parentsOnly, milestone: _parentsToo, ...shared } = started;
  const { repairs: _itsOwn, ahead: _over, backlog, ...inherited } = shared;
  const stack = stackOf(run, unit);
  // An earlier issue of a backlog may have brought the first code or the first tests.
  const seeksTests = project ?? (backlog && !hasWorkingTests(run));
  const findings = seeksTests ? undefined : run.baseTests.findings;
  const bringsCode = !!backlog && run.baseTests.withoutCode !== undefined;
  return {
    ...inherited,
    at: now,
    run: childRunId(run, unit, state.attempt),
    issue,
    ...(started.issueAuthor && { issueAuthor: authorOfPart(run, unit) }),
    mode: "auto",
    base: { branch: branch.name, head: childBaseOf(run, unit, branch.head) },
    config: {
      ...started.config,
      approval: "label",
      budget: childBudget(run, state.child.grant),
      // Its units go into a run branch of its own, wherever those of the parent go.
      merge: { into: "line" },
    },
    // CI that runs on the parent's run branch alone runs nowhere on the child's.
    ciRoute: ciRouteOf(run) === "final" ? "none" : started.ciRoute,
    ...(started.notifies &&
      changedWorkflowsOf(run)[0] && { workflowsWithSecrets: ciWithSecretsOf(run) }),
    seed: digest(`${started.seed}/${unit}/${state.attempt}`),
    parent: parentOf(run, unit),
    ...(stack && isAhead(run, unit) && { ahead: { stack } }),
    sandboxed: project ? started.sandboxed : usesSandbox(run) || bringsCode,
    ...(run.features.risk && { risk: run.features.risk }),
    ...(findings && { inheritedTest: findings.test }),
    ...(findings?.recipe && { inheritedRecipe: findings.recipe }),
    ...(run.features.setupAgent && { inheritedSetup: run.features.setupAgent.setup }),
  };
}

/** Agents wrote every part that a backlog does not list. */
function authorOfPart(run: Run, unit: number): NonNullable<Started["issueAuthor"]> {
  const part = listedPart(run, unit);
  return { login: part?.outsider?.login ?? "", mayWrite: !!part && !part.outsider };
}

function parentOf(run: Run, unit: number): ParentRun {
  const { started, plan } = run;
  return {
    run: started.run,
    issue: started.issue.number,
    unit: plan.units[unit]?.id ?? "",
    title: plan.units[unit]?.title ?? "",
    depth: (started.parent?.depth ?? 0) + 1,
    ...(started.parent && { root: started.parent.root ?? started.parent.issue }),
    base: topBranchOf(started),
    // An issue of a backlog has its demands in its text.
    requirements: (started.backlog ? [] : requirementsOf(run, unit)).map((one) =>
      requirementForChild(run, unit, one),
    ),
    ...(plan.units[unit]?.newIssue === "tests" && { testsBlindly: true }),
    ...(started.backlog ? { isBacklog: true, taken: [] } : partScopeOf(run, unit)),
    ...specOfPart(run, unit),
    ...(started.issueAuthor && { maintainerWords: [...maintainerWordsOf(run)].join(" ") }),
    top: topOf(run),
  };
}

/** What every descendant reads of the runs above it, however deep it is. */
export function topOf(above: Run): NonNullable<ParentRun["top"]> {
  const { parent, run, issue, backlog, milestone } = above.started;
  const text = issueText(
    backlog ? { ...issue, body: withoutIssueTasks(issue.body, backlog) } : issue,
  );
  const top = parent?.top ?? {
    run: parent?.run ?? run,
    issue: text,
    decided: milestone?.decided ?? [],
  };
  const demands = (backlog ? standingDemandsOf(above) : []).map((one) =>
    decidedText(one, one.by.login),
  );
  const own = above.answeredQuestions.map(
    ({ question, by, answer }) => `${question} Decided by ${by}: ${answer}`,
  );
  const decided = [...top.decided, ...rejectionReasonsText(above), ...own, ...demands];
  return { ...top, ...(parent?.isBacklog && { issue: text }), decided };
}

/** A failed run still ends its child runs. */
const ofAnyChildEvent = {
  apply: (run: Run, event: ChildEvent) => applyChildEvent(withChildContracts(run, event), event),
  countsAfterFailure: true,
} as const;

export const childRunTransitions: Transitions<ChildEvent> = {
  childNamed: {
    ...ofAnyChildEvent,
    settles: (key, event) => key === keyOf({ ...event, kind: "openChild" }),
  },
  childStarted: {
    ...ofAnyChildEvent,
    settles: (key, event) => key.startsWith(`startChild/${event.unit}/`),
  },
  childSeen: {
    ...ofAnyChildEvent,
    settles: (key, event) => key.startsWith(`pollChild/${event.unit}/`),
  },
  childTold: {
    ...ofAnyChildEvent,
    settles: (key, event) => key.startsWith(`tellChild/${event.unit}/`),
  },
  childClosed: {
    ...ofAnyChildEvent,
    settles: (key, event) => key === keyOf({ ...event, kind: "closeChild" }),
  },
};
