// Plays an election to its end, with agents and versions whose behaviour a test states.
import { defaultConfig, type Config } from "../../../src/core/config/settings.ts";
import {
  decideUnit,
  type ElectionOutcome,
  type ElectionRules,
} from "../../../src/core/election/decide.ts";
import { settleFindings, withStatus } from "../../../src/core/election/findings.ts";
import {
  emptyElection,
  recordElectionEntry,
  todayKey,
  type Answer,
  type Observation,
  type ObservationTask,
  type Task,
  type TaskOf,
} from "../../../src/core/election/election.ts";
import type { Examination, Objection } from "../../../src/core/election/examination.ts";
import type { Winner } from "../../../src/core/election/outcome.ts";
import { assert } from "../../../src/core/kernel.ts";
import { electionRulesOf } from "../../../src/core/run/unit/count.ts";
import { agreeing, approves, claim, compared, examined, having, tests } from "../run/answers.ts";
import { code, opened, planOf, sandboxed, spoiled, unit } from "../run/facts.ts";

/**
 * A version is its results for `f(0)`, `f(1)`, …, such as `new old`; today all are `old`.
 * The issue asks for `new` or `other`, and voters find the faults `wrong` and `crash`.
 * `#2` at the end makes another text, and `-cause` is a spoiled sample.
 */
export interface World {
  /** By sample number, round and round. */
  readonly code: readonly string[];
  /** What a voter or a corrector makes of the patch. The examiner takes the first version. */
  readonly repair?: string;
  /** What the first examination or correction reports besides. */
  readonly found?: Partial<Examination>;
  /** Whether a version fails the tests of their own authors. */
  readonly fails?: (version: string) => boolean;
  readonly answer?: (task: Task) => Answer | undefined;
  readonly rules?: Partial<ElectionRules>;
}

const plan = planOf({ ...unit("u1"), tests: ["test/a.test.js"] });
export const rulesUnder = (config: Partial<Config>): ElectionRules =>
  electionRulesOf(
    opened(plan, {
      ...sandboxed,
      strata: 4,
      config: { ...sandboxed.config, vote: defaultConfig.vote, ...config },
    }),
    0,
  );
export const rules = rulesUnder({});

export const spoiling = (role: Task["role"]) => (task: Task) =>
  task.role === role ? spoiled("no form") : undefined;

const resultsOf = (key: string): readonly string[] => key.replace(/#.*/u, "").split(" ");
const written = (text = "-") =>
  text.startsWith("-") ? spoiled(text.slice(1), "check") : code(text);

function changesOf(key: string) {
  return resultsOf(key).flatMap((after, i) => {
    const kind = ["new", "other"].includes(after) ? "asked" : "also";
    return after === "old"
      ? []
      : ({ input: `f(${i})`, today: "old", after, kind, why: "" } as const);
  });
}

function examine({ purpose, versions, objections }: TaskOf<"examine">, world: World): Answer {
  const [taken] = versions;
  assert(taken !== undefined, "an examiner has a version");
  // What a voter could not correct, its corrector cannot either, unless a test gives its answer.
  if (purpose === "correct")
    return examined(taken, {
      ...taken.examination,
      isCorrected: false,
      findings: settleFindings([
        ...having("blocking", objections),
        ...withStatus(taken.examination?.findings ?? [], "rare", "doubted", "old"),
      ]),
    });
  const repair = purpose === "compare" || !world.repair ? null : written(world.repair);
  if (repair?.kind === "spoiled") return repair;
  const patch = { ...taken, ...repair };
  const results = resultsOf(patch.key).join();
  const differences = versions.filter(({ key }) => resultsOf(key).join() !== results).length;
  return examined(patch, {
    isCorrected: patch.key !== taken.key,
    taken: taken.key,
    comparison: compared({ changed: changesOf(patch.key), differences }),
    ...world.found,
  });
}

const faultsIn = (key: string): readonly Objection[] =>
  resultsOf(key).flatMap((result, i) => {
    if (result !== "wrong" && result !== "crash") return [];
    const said = claim(`It gives ${result}.`, `f(${i})`, result);
    return { ...said, should: "new", isRegression: result === "crash" };
  });

/** A voter who finds a fault writes the world's repair, and reports the faults that stay. */
function vote({ patch }: TaskOf<"vote">, { repair = patch.key }: World): Answer {
  const found = faultsIn(patch.key);
  if (found.length === 0) return approves;
  if (repair.startsWith("-")) return { ...approves, objections: found };
  const left = faultsIn(repair);
  const faults = found
    .filter(({ says }) => left.every((one) => one.says !== says))
    .map((one) => ({ ...one, before: one.call?.result ?? "" }));
  const comparison = compared({ changed: changesOf(repair) });
  const report = {
    isCorrected: repair !== patch.key,
    findings: [...having("blocking", left), ...having("corrected", faults)],
    comparison,
  };
  return examined({ ...patch, ...code(repair) }, report);
}

function answerTo(task: Task, world: World): Answer {
  if (task.role === "examine") return examine(task, world);
  if (task.role === "vote") return vote(task, world);
  if (task.role !== "code") return agreeing(task);
  const answer = written(world.code[task.n % world.code.length]);
  return answer.kind === "code" && task.withTests
    ? { ...answer, suite: tests(`suite ${task.n}`) }
    : answer;
}

function observe({ version, suites }: ObservationTask, { fails }: World): Observation {
  const of = version?.key ?? todayKey;
  const cells = resultsOf(of).map((result, i) => ({ script: 0, input: `f(${i})`, result }));
  const failed = fails?.(of) ? [{ name: "a case", error: "1 is not 2" }] : [];
  return { of, cells, suites: suites.map(({ key }) => ({ suite: key, passed: [], failed })) };
}

/** Throws where an open election has nothing new to do. @param order picks what arrives next. */
export function play(world: World, order: readonly number[] = [0]) {
  const tasks: Task[] = [];
  const asked = <R extends Task["role"]>(role: R) =>
    tasks.filter((task): task is TaskOf<R> => task.role === role);
  for (let election = emptyElection, step = 0; ; step += 1) {
    const end: ElectionOutcome = decideUnit(election, { ...rules, ...world.rules });
    if (end.kind !== "open") return { end, election, tasks, asked };
    const due = [...end.tasks, ...end.observing];
    const one = due[(order[step % order.length] ?? 0) % due.length];
    assert(one !== undefined && step < 200, "an open election has something to do, and ends");
    if ("role" in one) {
      const { role, round, n } = one;
      const answer = world.answer?.(one) ?? answerTo(one, world);
      tasks.push(one);
      const model = role === "vote" ? n % 2 : 0;
      election = recordElectionEntry(election, { role, round, n, model, answer });
    } else election = recordElectionEntry(election, observe(one, world));
  }
}

export function winner(world: World): Winner {
  const { end } = play(world);
  assert(end.kind === "elected", JSON.stringify(end));
  return end.won;
}

export const rolesIn = (world: World): string =>
  play(world)
    .tasks.map(({ role }) => role)
    .join(" ");
