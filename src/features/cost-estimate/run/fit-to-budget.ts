// Fits a run's work to what is left of its budget. One solution that is finished and examined is
// worth more than two halves, so the others wait for it, and are left out if money stays short.
import { solverSamples } from "../../../core/election/solutions.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import { bestEarlySolution } from "../../../core/run/best-result.ts";
import { continuesEarlySolution } from "../../../core/run/early-solutions.ts";
import { spentBySolver, type SpendSum } from "../../../core/run/spend.ts";
import { budgetOf, type Run } from "../../../core/run/state.ts";
import { electionPhaseOf } from "../../../core/run/unit/state.ts";
import { budgetMeasures } from "../../child-runs/run/budget.ts";
import { firstEstimateOf, publicCostsOf } from "./forecast.ts";
import { costShares } from "./public-costs.ts";

type Solver = ActionOf<"sample">;

/** Doing without a solution that costs less than this share of the budget would not save a run. */
const budgetShareMin = 0.05;
/** A solver whose spending is within this share of a finished solution's is probably about done. */
const nearlyDoneShare = 0.2;
/**
 * An agent is told to finish when about so many more calls can be paid for. A solver is told as
 * late as possible, because only a solution that it finished by itself saves the others' cost.
 */
const lastCalls = { examiner: 8, solver: 4 };

type Measure = keyof SpendSum;

function limitsOf(run: Run, key: Measure) {
  const { runUsd, unitUsd, runTokens, unitTokens } = budgetOf(run);
  return key === "tokens"
    ? { ofRun: runTokens ?? Infinity, ofUnit: unitTokens ?? Infinity }
    : { ofRun: runUsd * 1e6, ofUnit: (unitUsd ?? Infinity) * 1e6 };
}

/**
 * What the run, or this unit of it, can still spend. A child run's own budget does not count,
 * because its parent adds to it.
 */
function leftFor(run: Run, unit: number | null, key: Measure): number {
  const { ofRun, ofUnit } = limitsOf(run, key);
  const spent = run.spend[key === "tokens" ? key : "spent"] + run.spend.granted[key];
  const left = run.started.parent ? Infinity : ofRun - spent;
  const state = unit === null ? undefined : run.units[unit];
  return state ? Math.min(left, ofUnit - state.spend[key]) : left;
}

export const fitsBudget = (run: Run, unit: number | null, cost: SpendSum): boolean =>
  budgetMeasures.every((key) => cost[key] <= leftFor(run, unit, key));

/**
 * Whether a solver makes its next call. None is left out on an estimate alone: another must have
 * finished, and so have shown what a solution costs.
 * @param working the solvers that are in progress.
 * @param reserved the most that the call can cost. About that much of a budget cannot be spent.
 */
export function fitSolver(
  run: Run,
  solver: Solver,
  working: readonly Solver[],
  reserved: SpendSum,
) {
  const fits = budgetMeasures.map((key) => fitSolverIn(key, run, solver, working, reserved[key]));
  return fits.find((fit) => fit !== "goes on") ?? "goes on";
}

function fitSolverIn(
  key: Measure,
  run: Run,
  solver: Solver,
  working: readonly Solver[],
  reserved: number,
): "goes on" | "waits" | "is left out" {
  const { unit, task } = solver;
  const { ofRun, ofUnit } = limitsOf(run, key);
  const left = leftFor(run, unit, key) - reserved;
  // `costShares` are those of agents that explore. A run without prices keeps all solvers.
  if (!publicCostsOf(run) || left === Infinity) return "goes on";
  const costMin = budgetShareMin * Math.min(ofRun, ofUnit);
  const own = spentBy(run, solver, task.n, key);
  const afterSolving = costShares.examination + costShares.vote;

  const finished = finishedRivals(run, solver).map((n) => spentBy(run, solver, n, key));
  if (finished.length > 0) {
    // A hurried solution may be half of one, so a higher budget has to continue the others.
    if (run.spend.wasSolverHurried) return "goes on";
    const cost = Math.max(...finished);
    const isNearlyDone = Math.abs(cost - own) < nearlyDoneShare * cost;
    const rest = cost * (isNearlyDone ? costShares.examination : afterSolving);
    const fits = Math.max(0, cost - own) + rest <= left;
    return fits || Math.max(cost, own) < costMin ? "goes on" : "is left out";
  }

  if (own < costMin || !working.some((other) => goesFirst(run, other, solver))) return "goes on";
  return own * afterSolving > left || expectedCostOf(run, key) > ofRun ? "waits" : "goes on";
}

/** Of a run that has, or may get, a single unit. Among several, only spending so far counts. */
function expectedCostOf(run: Run, key: Measure): number {
  if (run.plan.units.length > 1) return 0;
  if (run.forecast) return run.forecast[key]?.median ?? 0;
  const { fix = 0, feature = null } = firstEstimateOf(run, key) ?? {};
  return (fix + (feature ?? fix)) / 2;
}

/** What solver `n` of the same election has spent, with the early solution that it continues. */
function spentBy(run: Run, { unit, attempt, task }: Solver, n: number, key: Measure): number {
  const early = spentBySolver(run.briefing.solverSpend, { attempt: run.briefing.attempt, n }, key);
  if (unit === null) return early;
  const own = spentBySolver(run.units[unit]?.solverSpend, { attempt, n }, key);
  return own + (continuesEarlySolution(run, unit, { ...task, n }) ? early : 0);
}

/** The numbers of the solvers who have a solution. */
function finishedRivals(run: Run, { unit, attempt }: Solver): readonly number[] {
  if (unit === null) {
    return Object.entries(run.briefing.earlySolutions ?? {}).flatMap(([n, one]) =>
      one.solution && one.attempt === attempt ? Number(n) : [],
    );
  }
  const phase = electionPhaseOf(run.units[unit]);
  const samples = phase ? solverSamples(phase.election) : [];
  return samples.flatMap(({ n, answer }) => (answer.kind === "code" ? n : []));
}

/** One who has written an early solution goes first, and otherwise the lower number. */
function goesFirst(run: Run, other: Solver, solver: Solver): boolean {
  if (other.unit !== solver.unit || other.attempt !== solver.attempt) return false;
  const lacksSolution = ({ task }: Solver): number =>
    Number(!run.briefing.earlySolutions?.[task.n]?.solution);
  return (lacksSolution(other) - lacksSolution(solver) || other.task.n - solver.task.n) < 0;
}

/** A solver is hurried only while there is no solution. A voter never is: that would be no vote. */
export function mayHurry(run: Run, agent: ActionOf<"sample">): boolean {
  if (agent.task.role !== "code") return agent.task.role === "examine";
  return (
    publicCostsOf(run) !== undefined &&
    finishedRivals(run, agent).length === 0 &&
    !hasEarlyResult(run)
  );
}

const hasEarlyResult = (run: Run): boolean =>
  run.plan.units.length <= 1 && bestEarlySolution(run) !== null;

/**
 * Whether the budget is about to stop an agent, whose work would then be in no result.
 * @param call what its calls have cost, and the least that the next one reserves.
 */
export const mustHurry = (
  run: Run,
  { unit, task }: ActionOf<"sample">,
  call: { readonly costs: readonly SpendSum[]; readonly reserved: SpendSum },
): boolean =>
  budgetMeasures.some((key) => {
    // The median of the latest calls, because one that missed the cache costs ten times as much.
    const [, usual] = call.costs.slice(-3).toSorted((a, b) => b[key] - a[key]);
    const calls = lastCalls[task.role === "code" ? "solver" : "examiner"];
    return leftFor(run, unit, key) < call.reserved[key] + calls * (usual?.[key] ?? 0);
  });
