// Units inside the run: opening the plan, moving one unit, and releasing those that waited for it.
import { markFinalReady } from "../../../features/final-pull-request/run/begin.ts";
import { isNewCode } from "../../../features/modules/model/brief.ts";
import { addDesign, withPartRevisions } from "../../../features/modules/run.ts";
import { proofRules } from "../../../features/proofs/run.ts";
import { openRounds } from "../../../features/review-comments/run/remarks.ts";
import { closingUnits, withDuty } from "../../../features/whole-program/run/units.ts";
import type { Plan, Requirement } from "../../brief/brief.ts";
import { dependentsOf, servingOf } from "../../brief/unit-graph.ts";
import { assert, type Sha } from "../../kernel.ts";
import { originOf } from "../sample-origin.ts";
import type { CiRoute, Started } from "../started.ts";
import type { Run } from "../state.ts";
import type { TransitionContext, UnitState } from "./state.ts";
import { beginUnitWork, unitAtStart } from "./transitions.ts";

/** The run with a plan. @param known states of its first units; the others wait. */
export function withUnitPlan(run: Run, plan: Plan, known: readonly UnitState[] = []): Run {
  const { attemptsMax } = run.started.config.limits;
  const merged = new Set(
    plan.units.flatMap(({ id }, i) => (known[i]?.phase.kind === "merged" ? [id] : [])),
  );
  const states = plan.units.map((one, i): UnitState => {
    const state = known[i] ?? unitAtStart(one, attemptsMax);
    if (state.phase.kind !== "waiting") return state;
    const missing = one.needs.filter((id) => !merged.has(id)).length;
    return { ...state, phase: { kind: "waiting", missing } };
  });
  const serving = servingOf(plan, run.requirements);
  return { ...run, plan, dependents: dependentsOf(plan), serving, units: states };
}

/** Starts every waiting unit whose needs are merged, once the run branch exists. */
export function startReadyUnits(run: Run): Run {
  if (run.phase.kind !== "units") return run;
  const target = run.branch.head;
  if (target === null) return run;
  let after = run;
  run.units.forEach((state, i) => {
    if (state.phase.kind === "waiting" && state.phase.missing === 0)
      after = startUnit(after, i, target);
  });
  return after;
}

/** Makes a waiting unit active, with its first election on `target`. */
export function startUnit(run: Run, i: number, target: Sha): Run {
  const state = run.units[i];
  if (!state) return run;
  const units = run.units.with(i, beginUnitWork(state, unitContext(run, i), target));
  const active = [...run.active, i].sort((a, b) => a - b);
  return { ...run, units, active };
}

/** Applies a transition to one unit, and marks the status as stale if that changed anything. */
export function withUnitAndStatus(
  run: Run,
  i: number,
  move: (state: UnitState, context: TransitionContext) => UnitState,
): Run {
  const after = withUnit(run, i, move);
  return after === run ? run : markStatusStale(after);
}

/** Applies a transition to one unit without making an update of the status due. */
export function withUnit(
  run: Run,
  i: number,
  move: (state: UnitState, context: TransitionContext) => UnitState,
): Run {
  const state = run.units[i];
  if (!state) return run;
  const after = move(state, unitContext(run, i));
  if (after === state) return run;
  return { ...run, units: run.units.with(i, after) };
}

/** The requirements that hold after unit `i`. */
export const requirementsOf = (run: Run, i: number): readonly Requirement[] =>
  run.requirements.filter(({ id }) => run.plan.units[i]?.requirements.includes(id));

/**
 * Who writes a unit's tests. A model that is chosen for tests needs an author of its own, and a
 * short prompt asks for code alone.
 */
function testWriters({ vote, roles, shortPrompts }: Started["config"]) {
  const testAuthors = Math.max(vote.testAuthors, roles?.tests || shortPrompts ? 1 : 0);
  return { testAuthors, withTests: testAuthors === 0 };
}

/** Above this planned size, any two solutions differ in some edge case, so votes never settle. */
const votedLinesMax = 150;

/** What the transitions of one unit need to know. */
export function unitContext(run: Run, i: number): TransitionContext {
  const planUnit = run.plan.units[i];
  assert(planUnit !== undefined, `unit ${i} is in the state but not in the plan`);
  const { vote, limits } = run.started.config;
  const observes = usesSandbox(run);
  return withDuty(run, i, {
    unit: planUnit,
    rules: {
      rule: run.rule,
      ...(planUnit.tests.length > 0 ? testWriters(run.started.config) : { testAuthors: 0 }),
      scripts: observes ? vote.scripts : 0,
      ballots: vote.ballots,
      observes,
      isNew: isNewCode(planUnit),
      settlesByBallot: run.started.settlesByBallot === true && planUnit.lines > votedLinesMax,
      read: openRounds(run, i).length > 0 || requirementsOf(run, i).some(({ read }) => read),
      examples: requirementsOf(run, i).flatMap(({ example }) => example ?? []),
      originOf: (sample) => originOf(run.started, sample),
      // No script shows whether tests are good, or whether a rewritten snapshot is right.
      ...(planUnit.onlyTests && { scripts: 0, read: true }),
      ...(planUnit.generate !== undefined && { read: true }),
      ...proofRules(run, planUnit),
    },
    target: run.branch.head,
    ciMs: limits.ciMinutes * 60_000,
    rebriefs: !planUnit.starter && vote.replan,
    keepsLarge: run.started.keepsLarge === true,
    single: run.single,
  });
}

/** Whether the run, as it was started, verifies anything in a sandbox. */
export const startsWithSandbox = ({
  sandboxed,
  config,
  repository,
  detectsTests,
}: Started): boolean =>
  sandboxed && (config.test !== null || detectsTests === true) && repository !== null;

/** True when answers are tried and verified in the sandbox. */
export const usesSandbox = (run: Run): boolean =>
  startsWithSandbox(run.started) && run.ciOnly === undefined && run.answersOnly === undefined;

/** With a workflow's token each CI run costs a person's click, so a sandbox gates units alone. */
export function ciRouteOf(run: Run): CiRoute {
  const { ciRoute, workflowToken } = run.started;
  return ciRoute === "units" && workflowToken?.ciAtEnd && usesSandbox(run) ? "line" : ciRoute;
}

/** A unit is merged: its dependents wait for one less; the last one closes the run. */
export function releaseDependents(run: Run, i: number, target: Sha): Run {
  let after: Run = {
    ...run,
    plan: addDesign(withPartRevisions(run, i), run.units[i]?.child?.view?.design),
    merged: run.merged + 1,
    active: run.active.filter((a) => a !== i),
  };
  for (const j of run.dependents[i] ?? []) {
    const state = after.units[j];
    if (state?.phase.kind !== "waiting") continue;
    const missing = state.phase.missing - 1;
    const waiting: UnitState = { ...state, phase: { kind: "waiting", missing } };
    after = { ...after, units: after.units.with(j, waiting) };
    if (missing === 0) after = startUnit(after, j, target);
  }
  return after.merged < after.units.length || after.phase.kind !== "units"
    ? after
    : finishUnitsPhase(after);
}

/** All units are merged: the run is done, unless it has yet to verify or propose its branch. */
export function finishUnitsPhase(run: Run): Run {
  const added = closingUnits(run);
  if (added.length > 0) {
    const plan = { ...run.plan, units: [...run.plan.units, ...added] };
    return startReadyUnits(
      markStatusStale(withUnitPlan({ ...run, phase: { kind: "units" } }, plan, run.units)),
    );
  }
  if (run.single || run.review) return markStatusStale(markFinalReady(run));
  const done = run.started.config.merge.into === "base";
  return markStatusStale({ ...run, phase: { kind: done ? "done" : "closing" } });
}

/** Raises the revision, which makes an update of the status comment due. */
export const markStatusStale = (run: Run): Run => ({ ...run, revision: run.revision + 1 });
