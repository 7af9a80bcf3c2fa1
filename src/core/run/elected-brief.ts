// How an elected brief enters the run: the run's own, or a new one for a unit that failed.
import { orElse } from "../kernel.ts";
import { withWorkToRepair } from "./repair.ts";
import { forecastOf } from "../../features/cost-estimate/run/forecast.ts";
import { withUnassignedSections } from "../../features/specification/state.ts";
import { divideUnit } from "../plan-edits/model.ts";
import { markBriefReplaced, withPlanning } from "../plan-edits/run/what-approval-covers.ts";
import { highestIdNumber, isChild, type Brief, type Unit } from "../brief/brief.ts";
import { splitInPlace } from "../brief/unit-graph.ts";
import { emptyElection, type BlockedElection } from "../election/election.ts";
import type { BriefOutcome } from "../election/outcome.ts";
import { environmentCause } from "../election/samples.ts";
import { hasBecomeReady, isSingle, withFinal } from "../pull-request/state.ts";
import { runBranch } from "./names.ts";
import { isPartOfPlan } from "./started.ts";
import { isGated, mayStartProject, type Run, withBriefing } from "./state.ts";
import { fallBackToCi } from "./test-commands.ts";
import { restartWithNewBrief } from "./unit/attempts.ts";
import {
  finishUnitsPhase,
  markStatusStale,
  startReadyUnits,
  withUnitAndStatus,
  withUnitPlan,
} from "./unit/plan.ts";
import type { UnitState } from "./unit/state.ts";

/** The run with a fresh election of its brief. @param note what its agents are told. */
export function restartBriefing(run: Run, note?: string): Run {
  const { attempt, notes } = run.briefing;
  const told = note === undefined ? notes : [...notes, note];
  // Once the turn of a run has come, a new brief is about the run branch.
  const current = run.ahead?.hasTurn ? { ...run, ahead: { ...run.ahead, stack: null } } : run;
  return withBriefing(current, { attempt: attempt + 1, election: emptyElection, notes: told });
}

/** Acts on the outcome of the election of the run's brief. */
export function endBriefing(run: Run, result: BriefOutcome): Run {
  const brief = result.kind === "elected" ? result.brief : result;
  const elections = run.spend.elections + 1;
  const noAgreement = run.spend.noAgreement + (brief.kind === "blocked" ? 1 : 0);
  const after = markStatusStale({ ...run, spend: { ...run.spend, elections, noAgreement } });
  const split = run.planning?.split;
  if (split && brief.kind !== "question") {
    return applySplit(after, split.unit, brief.kind === "change" ? brief.units : []);
  }
  switch (brief.kind) {
    case "change": {
      const cause = whyUntestable(run, brief.units);
      const tested = cause === undefined ? after : fallBackToCi(after, cause);
      if (tested.phase.kind === "failed") return tested;
      return adoptBrief(
        withUnassignedSections(tested, () => brief.unassigned ?? []),
        brief,
      );
    }
    case "answer":
    case "holds":
      // The work that it was told of may never be merged, so the issue is read again at its turn.
      if (run.ahead?.stack)
        return restartBriefing({ ...after, ahead: { ...run.ahead, stack: null } });
      if (run.merged > 0) return finishUnitsPhase(withUnits(after, [], []));
      return { ...withUnits(after, [], []), phase: { kind: "done" }, noChange: brief };
    case "question":
    case "blocked": {
      const complaint = complaintOf(brief);
      const cause = brief.kind === "blocked" ? brief.cause : undecidedCause;
      const phase = {
        kind: "blocked",
        cause,
        question: brief.question,
        resume: { kind: "briefing" },
      } as const;
      return { ...restartBriefing(after), phase: { ...phase, ...complaint } };
    }
  }
}

/** Why no sandbox could verify these units; undefined where the run has no new reason. */
function whyUntestable(run: Run, units: readonly Unit[]): string | undefined {
  const { baseTests } = run;
  if (mayStartProject(run) && !units[0]?.starter && !units[0]?.newIssue)
    return baseTests.withoutCode;
  return baseTests.kind === "answersOnly" ? baseTests.cause : undefined;
}

/** A brief that calls the test environment wrong blocks with that cause, and asks no question. */
const complaintOf = (brief: Brief | BlockedElection | null) =>
  brief?.kind === "question" && brief.blamesEnvironment
    ? { cause: environmentCause([brief.question.text]), question: null }
    : null;

const undecidedCause = "the issue leaves a decision open";

function adoptBrief(run: Run, { units, requirements }: Extract<Brief, { kind: "change" }>): Run {
  const after = withWorkToRepair(withUnits(run, units, requirements));
  // The approval of a backlog covers a starter, though not its packages.
  const waits = isGated(run) || (units[0]?.starter && !run.started.parent?.isBacklog);
  const next = deriveFromPlan(run.planning ? markBriefReplaced(after, null) : after);
  return startReadyUnits({ ...next, phase: { kind: waits ? "approval" : "units" } });
}

/** Works out what follows from the plan: one pull request or several, and the estimate. */
export function deriveFromPlan(run: Run): Run {
  const { config, base } = run.started;
  const { units } = run.plan;
  const ownBranch = config.merge.into === "line" && run.branch.head === null;
  const single =
    ownBranch && !isPartOfPlan(run.started) && units.length === 1 && !units.some(isChild);
  const name = single ? base.branch : ownBranch ? runBranch(run.started) : run.branch.name;
  const planned = { ...run, branch: { ...run.branch, name }, forecast: forecastOrNone(run) };
  return withFinal(planned, { isOfOnlyUnit: single });
}

/** A run can do without its estimate, so a bug in that must not cost the plan. */
const forecastOrNone = (run: Run): Run["forecast"] => orElse(() => forecastOf(run), null);

/** Drops the plan, unless work on it has begun. */
export const withoutBrief = (run: Run): Run =>
  run.branch.head === null
    ? withFinal(withUnits({ ...run, plan: { units: [] }, forecast: null }, [], []), {
        isOfOnlyUnit: false,
      })
    : run;

/** The plan waits for approval again, with the elected units in the place of unit `i`. */
function applySplit(run: Run, i: number, inner: readonly Unit[]): Run {
  const id = run.plan.units[i]?.id ?? "";
  const units = inner.length > 1 ? divideUnit(run.plan.units, i, inner) : run.plan.units;
  const ids = units.slice(i, i + inner.length).map((one) => one.id);
  const note =
    inner.length > 1
      ? `${id} was split into ${ids.join(", ")}`
      : `the agents agreed on no way to split ${id}, so it stays as it was`;
  const after = withPlanning(withUnitPlan(run, { ...run.plan, units }), { split: null, note });
  return { ...deriveFromPlan(markBriefReplaced(after, null)), phase: { kind: "approval" } };
}

/**
 * Replaces the unmerged units. Merged ones and their requirements stay, and the new ones are
 * numbered after all that had begun.
 */
function withUnits(run: Run, units: readonly Unit[], proposed: Run["requirements"]): Run {
  const isMerged = (state: UnitState | undefined): boolean => state?.phase.kind === "merged";
  const merged = run.plan.units.filter((_, i) => isMerged(run.units[i]));
  const served = ({ id }: { readonly id: string }): boolean =>
    merged.some((unit) => unit.requirements.includes(id));
  const kept = isPartOfPlan(run.started) ? run.requirements : run.requirements.filter(served);
  const behind = (last: number) => (id: string) => `${id[0]}${Number(id.slice(1)) + last}`;
  const unitId = behind(run.branch.head === null ? 0 : highestIdNumber(run.plan.units));
  const requirementId = behind(proposed.length === 0 ? 0 : highestIdNumber(kept));
  const fresh = units.map((unit) => ({
    ...unit,
    id: unitId(unit.id),
    needs: unit.needs.map(unitId),
    ...(unit.follows && { follows: unit.follows.map(unitId) }),
    requirements: unit.requirements.map(requirementId),
  }));
  const requirements = [...kept, ...proposed.map((r) => ({ ...r, id: requirementId(r.id) }))];
  const states = run.units.filter(isMerged);
  const plan = { units: [...merged, ...fresh] };
  return withUnitPlan({ ...run, requirements, active: [] }, plan, states);
}

/** Acts on the outcome of one unit's new brief: elected units take the old one's place. */
export function endRebrief(run: Run, i: number, result: BriefOutcome): Run {
  const state = run.units[i];
  if (state?.phase.kind !== "briefing") return run;
  const { phase } = state;
  const brief = result.kind === "elected" ? result.brief : null;
  if (brief?.kind !== "change") {
    const { otherwise } = phase;
    const asks = brief?.kind === "question" && otherwise.kind === "blocked";
    const next = asks
      ? { ...otherwise, question: brief.question, ...complaintOf(brief) }
      : otherwise;
    return withUnitAndStatus(run, i, (s) => ({ ...s, phase: next }));
  }
  // The unit's branch is named after its title, so the title stays once the branch exists.
  const title = state.branch === null ? undefined : run.plan.units[i]?.title;
  const isApproved = (name: string) => run.plan.units[i]?.outdated.includes(name);
  const units = brief.units.map((unit, j): Unit => ({
    ...unit,
    ...(unit.outdated.every(isApproved) && !run.plan.units[i]?.revised ? {} : { revised: true }),
    title: j === 0 && title ? title : unit.title,
    requirements: unit.requirements.filter((id) => run.plan.units[i]?.requirements.includes(id)),
  }));
  const plan = splitInPlace(run.plan, i, units);
  const split = withUnitPlan(run, plan, run.units);
  // The units that share the old one's work inherit what ballots found.
  const { faults } = state;
  const heirs = split.units.map((one, j) => (faults && !run.units[j] ? { ...one, faults } : one));
  const after = { ...split, units: heirs };
  // What moved a backlog's run branch is no push to the branch that its child run gets now.
  const unmoved = run.started.parent && { foreign: [] };
  const branch = { ...run.branch, name: runBranch(run.started), lost: true, ...unmoved };
  const isSplit = isSingle(run) && !hasBecomeReady(run) && units.length > 1;
  const grown = isSplit ? withFinal({ ...after, branch }, { isOfOnlyUnit: false }) : after;
  return startReadyUnits(withUnitAndStatus(grown, i, restartWithNewBrief));
}
