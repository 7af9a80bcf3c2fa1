// Solvers read the issue for themselves, so the first of them need not wait for the brief. Each
// writes an early solution beside it. In a plan of one unit, that agent then goes on as the unit's
// solver of the same number; in any other plan, the solvers of that number are shown its solution.
// It is tried only once there is a unit, so that every try has the same rules and the base's tests.
// A plan that needs approval gets early solutions after that, if those tests are still running.
import { stackOf } from "../assembly-line/stack.ts";
import { emptyLists, isChild, type Requirement, type Unit } from "../brief/brief.ts";
import { asksQuestion } from "../brief/issue.ts";
import { sampleAt, type Seat, type Task } from "../election/election.ts";
import { hasUnreadMessage, standingDemandsOf } from "../messages/run/state.ts";
import { isAmendment } from "../pull-request/state.ts";
import { sampleKey, type ActionOf, type TimedAction } from "./action.ts";
import type { EventOf } from "./event.ts";
import { earlySolversOf, isSolvedOnce } from "./number-of-solvers.ts";
import { hasProvers } from "./started.ts";
import { isGated, withBriefing, type Run } from "./state.ts";
import { markStatusStale } from "./unit/plan.ts";
import { electionPhaseOf, type UnitState } from "./unit/state.ts";
import { buildsLargeProgram, testWriters, usesSandbox } from "./unit/terms.ts";

/**
 * Whether authors are held to the words of any plan: they divide a large program. Short prompts
 * have nothing else.
 */
export function followsPlan(run: Run): boolean {
  if (run.started.config.shortPrompts) return true;
  return buildsLargeProgram(run) || hasProvers(run.started);
}

/** Whether the authors of unit `i` take what to build from the issue, and not from the plan. */
export const readsIssue = (run: Run, i: number): boolean =>
  !followsPlan(run) && !run.plan.units[i]?.duty && !isAmendment(run, i) && !run.started.followsUp;

/** Whether the authors of unit `i` solve the whole issue. */
export const solvesWholeIssue = (run: Run, i: number): boolean =>
  run.plan.units.length === (run.plan.units[0]?.duty ? 2 : 1) && readsIssue(run, i);

/** Whether solvers start beside the run's brief. */
export const writesEarlySolutions = (run: Run): boolean => startsEarly(run) && !isGated(run);

/** How many solvers begin before their unit does. */
export function countEarlySolvers(run: Run): number {
  if (writesEarlySolutions(run)) return earlySolversOf(run);
  const [{ attempt, approvedUntested }, unit] = [run.briefing, run.plan.units[0]];
  if (approvedUntested !== attempt || !unit || unit.onlyTests) return 0;
  if (!startsEarly(run) || !solvesWholeIssue(run, 0)) return 0;
  // An early solver would see no contract, and would start again after each new demand.
  if (run.requirements.some(({ contract }) => contract) || standingDemandsOf(run)[0]) return 0;
  return isSolvedOnce(run, unit, false) ? 1 : run.rule.unanimous;
}

/** Whether agents may begin before the base's tests end. A question is not worth the risk. */
export const startsEarly = (run: Run): boolean =>
  !followsPlan(run) &&
  !run.started.backlog &&
  !run.started.corrects &&
  !run.started.repairs &&
  !run.started.followsUp &&
  usesSandbox(run) &&
  testWriters(run.started.config).withTests &&
  !asksQuestion(run.started.issue);

/** Whether an action asks for an early solution. No other author of code works without a unit. */
export const isEarlySolutionAction = ({ unit, task }: ActionOf<"sample">): boolean =>
  unit === null && task.role === "code";

/** Whether solver `n` of the unit has answered, or is not needed any more. */
function hasSolver(state: UnitState, n: number): boolean {
  const open = electionPhaseOf(state);
  if (open?.kind === "voting") return !!sampleAt(open.election, { role: "code", round: 0, n });
  return state.phase.kind !== "waiting" && state.phase.kind !== "child" && state.child === null;
}

/** An early solver has been told nothing of these. */
const hasOwnMeans = (unit: Unit | undefined): boolean => Boolean(unit?.toolchains ?? unit?.start);

/** Whether early solution `n` is due. */
function lacksEarlySolution(run: Run, n: number): boolean {
  const { phase, plan, units } = run;
  if (run.merged > 0 || run.briefing.earlySolutions?.[n]?.attempt === run.briefing.attempt)
    return false;
  // Its author lacks what the plan provides, so it stops before its next reply.
  if (plan.units.some((unit) => unit.packages || hasOwnMeans(unit))) return false;
  const isUnderWay = phase.kind === "units" && !plan.units.every(isChild);
  const isFirstTry = isUnderWay && units.every((one) => one.attempt === 1 && !hasSolver(one, n));
  const isEarly = phase.kind === "briefing" ? run.branch.head === null : isFirstTry;
  // These read the whole issue, which is too slow to do after every event.
  return isEarly && n < countEarlySolvers(run);
}

export function earlySolutionActions(run: Run): TimedAction[] {
  // Solvers must know what was written beside the approval.
  if (isGated(run) && hasUnreadMessage(run)) return [];
  const ref = { unit: null, attempt: run.briefing.attempt, onto: run.started.base.head };
  // No agent is asked for tests that nothing can run.
  const tests = !run.baseTests.findings?.test.isBuildOnly && { withTests: true as const };
  const task = { role: "code", round: 0, ...tests } as const;
  return Array.from({ length: run.rule.unanimous }, (_, n) => n)
    .filter((n) => lacksEarlySolution(run, n))
    .map((n) => [{ kind: "sample", ...ref, task: { ...task, n } }, 0]);
}

/** Whether a unit's solver waits for the early solution with its number. */
export const awaitsEarlySolution = (run: Run, { role, n }: Task): boolean =>
  role === "code" && lacksEarlySolution(run, n);

export function recordEarlySolution(run: Run, event: EventOf<"earlySolutionWritten">): Run {
  const { attempt, n, diff, solution } = event;
  if (attempt < (run.briefing.earlySolutions?.[n]?.attempt ?? 0) || run.merged > 0) return run;
  const after = withBriefing(run, {
    earlySolutions: { ...run.briefing.earlySolutions, [n]: { attempt, diff, solution } },
  });
  // The comment of a run that has halted meanwhile may have to show it.
  return ["blocked", "stopped"].includes(run.phase.kind) ? markStatusStale(after) : after;
}

/**
 * The action under whose key a conversation is saved and worded. For an early solution, that is
 * the solver who continues it.
 */
export const continuationOf = (action: ActionOf<"sample">): ActionOf<"sample"> =>
  isEarlySolutionAction(action) ? { ...action, unit: 0, attempt: 1 } : action;

/** Whether this solver of unit `i` is the agent that wrote an early solution, on the same files. */
export function continuesEarlySolution(run: Run, i: number, { role, n }: Seat): boolean {
  const { attempt, phase, prepared } = run.units[i] ?? {};
  if (phase?.kind !== "voting" || prepared || hasOwnMeans(run.plan.units[i])) return false;
  const stack = stackOf(run, null);
  const isSameTree = stack ? stack === stackOf(run, i) : phase.onto === run.started.base.head;
  const hasSolved =
    role === "code" && run.briefing.earlySolutions?.[n]?.attempt === run.briefing.attempt;
  const isSameWork =
    countEarlySolvers(run) > 0 && solvesWholeIssue(run, i) && !run.plan.units[i]?.onlyTests;
  return hasSolved && i === 0 && attempt === 1 && isSameTree && isSameWork;
}

/** Whether a saved conversation is that of an early solution, which a solver may continue. */
export function isEarlySolutionConversation(run: Run, key: string): boolean {
  const seats = Array.from({ length: run.rule.unanimous }, (_, n) => n).filter(
    (n) => key === sampleKey({ unit: 0, attempt: 1 }, { role: "code", round: 0, n }),
  );
  const hasNoElection = (run.units[0]?.phase.kind ?? "waiting") === "waiting";
  return seats.some(
    (n) => lacksEarlySolution(run, n) || (hasNoElection && run.briefing.earlySolutions?.[n]),
  );
}

/** The run as an early solver sees it: the issue is its one unit and its one requirement. */
export function withIssueAsPlan(run: Run, files: readonly string[]) {
  const { attempt, earlySolutions = {} } = run.briefing;
  const earlier = Object.entries(earlySolutions).filter(([, one]) => one.attempt < attempt);
  const { title } = run.started.issue;
  const plain = { quote: title, example: null, read: false, measure: null };
  const requirement: Requirement = { id: "R1", kind: "must", says: title, ...plain };
  const work = { requirements: [requirement.id], files, lines: 100 };
  const tests = run.started.parent?.testsBlindly && ({ onlyTests: true } as const);
  const unit: Unit = { ...emptyLists, id: "u1", title, does: "", ...work, ...tests };
  const plan = { requirements: [requirement], plan: { units: [unit] }, units: [] };
  const seen = withBriefing({ ...run, ...plan }, { earlySolutions: Object.fromEntries(earlier) });
  return { run: seen, unit };
}
