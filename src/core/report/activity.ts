// What a working run is doing, in plain words that are not escaped.
import type { Task, TaskOf } from "../election/election.ts";
import type { Instant } from "../kernel.ts";
import { hasBecomeReady, isSingle } from "../pull-request/state.ts";
import type { Action, ActionKind } from "../run/action.ts";
import { baseTrialOf } from "../run/base-tests.ts";
import { earlySolutionActions } from "../run/early-solutions.ts";
import { isSettingUp, type Run } from "../run/state.ts";
import { countBrief, countElection } from "../run/unit/count.ts";
import { duration, many } from "./numbers.ts";
import { delayOf, unitWait } from "./waits.ts";

const agents = (n: number): string => (n === 1 ? "an agent is" : `${n} agents are`);

const baseActivity = (run: Run): string =>
  isSettingUp(run)
    ? "a setup agent is finding out how to run the tests"
    : "running the tests on the base branch";

function solversBeside(run: Run): string {
  const { length } = earlySolutionActions(run);
  return length > 0 ? `, and ${agents(length)} solving the issue` : "";
}

/** The plan stands, and no unit has begun. */
export function startingActivity(run: Run): string {
  if (run.baseTests.kind !== "due" || run.branch.head !== null) return "starting the work";
  return baseActivity(run) + (baseTrialOf(run) ? solversBeside(run) : "");
}

export function briefingActivity(run: Run): string {
  if (run.baseTests.kind === "due" && !baseTrialOf(run)) return baseActivity(run);
  const count = countBrief(run, run.briefing.election);
  const tasks = count.kind === "open" ? count.tasks : [];
  const verb = tasks[0]?.role === "brief" ? "writing" : "checking";
  return `${agents(tasks.length || 1)} ${verb} the plan${solversBeside(run)}`;
}

const corrections: Readonly<Record<Exclude<TaskOf<"examine">["purpose"], "compare">, string>> = {
  correct: "correcting a fault that the search has left",
  repair: "repairing the change",
  review: "making the changes that were asked for",
  inspect: "checking a doubt about the change",
  revise: "carrying out the answers to the decisions",
};

function stepOf(task: Task, count: number): string {
  const who = agents(count);
  switch (task.role) {
    case "code":
      return `${who} writing ${count > 1 ? "independent solutions" : "a solution"}`;
    case "tests":
      return `${who} writing tests`;
    case "examine": {
      const { purpose, versions } = task;
      if (purpose === "compare") return `${who} examining ${many(versions.length, "solution")}`;
      return `${who} ${corrections[purpose]}`;
    }
    case "vote": {
      const work = task.onlyChecks ? "checking a correction" : "trying the change";
      return `${who} ${work}, in vote ${task.n + 1}`;
    }
    default:
      return `${who} at work`;
  }
}

/** The step that the election of unit `i` is at, as a clause; null outside one. */
function electionStep(run: Run, i: number) {
  if (run.units[i]?.phase.kind !== "voting" || delayOf(run, i)) return null;
  const outcome = countElection(run, i)?.outcome;
  if (outcome?.kind !== "open") return "the votes are being counted";
  const task = outcome.tasks.find(({ role }) => role === "code") ?? outcome.tasks[0];
  if (!task) return "the code is being tested";
  return stepOf(task, outcome.tasks.filter((one) => one.role === task.role).length);
}

const unitsNamedMax = 4;

/** One clause for each of the first units. */
export function unitsActivity(run: Run, underWay: readonly number[]): string {
  const clauses = underWay.slice(0, unitsNamedMax).map((i) => {
    const id = isSingle(run) || hasBecomeReady(run) ? null : run.plan.units[i]?.id;
    const step = electionStep(run, i);
    if (step) return id ? `for ${id}, ${step}` : step;
    const { on, words, briefly } = unitWait(run, i);
    const { phase, deferred } = run.units[i] ?? {};
    // Each request takes seconds, and would be over before anybody read of it.
    const isPublishing = on === "GitHub" && phase?.kind === "elected" && !deferred;
    const doing = isPublishing ? "is elected, and its pull request is being prepared" : words;
    const issue = run.plan.units[i]?.issue;
    if (issue) return `issue ${issue} ${briefly ?? doing}`;
    return `${id ? `unit ${id}` : "the change"} ${briefly ?? doing}`;
  });
  const left = underWay.length - clauses.length;
  return [...clauses, ...(left > 0 ? [`${many(left, "more unit")} in progress`] : [])].join("; ");
}

/** Where an action in progress is. The journal does not have it. */
export interface Step {
  /** Continues "an agent that …"; null if none has reported. */
  readonly says: string | null;
  readonly since: Instant;
  /** The model has replied since the action began. */
  readonly hasReply?: true;
}

/** A run as it is shown at this moment, with its `longestWait`. */
export interface LiveStatus {
  readonly run: Run;
  readonly wait: string | null;
}

const awaited: Readonly<Partial<Record<ActionKind, string>>> = {
  sample: "an agent",
  readMessage: "an agent that reads a comment",
  testBase: "the installation and the tests on the base branch",
  findApplication: "the start of the application",
  prepareFiles: "the installation of packages",
  verify: "the tests of the change",
  verifyFinal: "the tests with the newest base",
};

const longStepMs = 60_000;

/** A clause on the step that has taken longest; null if none is long. */
export function longestWait(steps: readonly (readonly [Action, Step])[], now: Instant) {
  const [action, step] = steps.toSorted(([, a], [, b]) => a.since - b.since)[0] ?? [];
  if (!action || !step || now - step.since < longStepMs) return null;
  const what = step.says ? `an agent that ${step.says}` : (awaited[action.kind] ?? "the sandbox");
  return `Quorum has waited ${duration(now - step.since)} for ${what}`;
}
