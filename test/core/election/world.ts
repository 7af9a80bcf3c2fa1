// Plays an election to its end, with agents and versions whose behaviour a test states.
import { fullVote } from "../../../lab/panels.ts";
import type { Config } from "../../../src/core/config/settings.ts";
import {
  decideUnit,
  type ElectionOutcome,
  type ElectionRules,
} from "../../../src/core/election/decide.ts";
import {
  emptyElection,
  recordElectionEntry,
  todayKey,
  type Answer,
  type Finding,
  type Mark,
  type Observation,
  type ObservationTask,
  type Task,
} from "../../../src/core/election/election.ts";
import type { Winner } from "../../../src/core/election/outcome.ts";
import { assert } from "../../../src/core/kernel.ts";
import { electionRulesOf } from "../../../src/core/run/unit/count.ts";
import { agreeing } from "../run/answers.ts";
import { code, opened, planOf, sandboxed, spoiled, unit } from "../run/facts.ts";

/**
 * A version is its results for `f(0)`, `f(1)`, …, such as `new old`; today all are `old`.
 * `?` is an unsteady result, `#2` at the end makes another text, and `-cause` is a spoiled sample.
 */
export interface World {
  /** By sample number, round and round. */
  readonly code: readonly string[];
  readonly repair?: string;
  readonly today?: string;
  /** The script that makes the calls; 0 holds the brief's examples. */
  readonly script?: number;
  /** Where a ballot says other than `usual`. */
  readonly judge?: (finding: Finding, ballot: number) => Mark["verdict"] | undefined;
  /** The error with which a version fails one case of an author's tests. */
  readonly fails?: (version: string, suite: string) => string | undefined;
  readonly answer?: (task: Task) => Answer | undefined;
  readonly rules?: Partial<ElectionRules>;
}

const plan = planOf({ ...unit("u1"), tests: ["test/a.test.js"] });
export const rulesUnder = (config: Partial<Config>): ElectionRules =>
  electionRulesOf(
    opened(plan, { ...sandboxed, strata: 4, config: { ...sandboxed.config, ...config } }),
    0,
  );
/** Every panel is asked in full, unless a world has other rules. */
export const rules = rulesUnder({ vote: fullVote });

const usual: Readonly<Record<string, Mark["verdict"]>> = {
  new: "asked",
  other: "asked",
  wrong: "misses",
  crash: "breaks",
  unclear: "open",
};

function answerTo(task: Task, world: World): Answer {
  const written = (text = "-") =>
    text.startsWith("-") ? spoiled(text.slice(1), "check") : code(text);
  if (task.role === "code") return written(world.code[task.n % world.code.length]);
  if (task.role === "repair") return written(world.repair);
  if (task.role !== "review") return agreeing(task);
  const marks = task.findings.map((one): Mark => {
    const plain = one.kind === "result" ? usual[one.result] : undefined;
    const verdict = world.judge?.(one, task.n) ?? plain ?? "fine";
    return { finding: one.id, verdict, why: `it ${verdict}` };
  });
  return { kind: "review", marks };
}

function observe({ version, suites }: ObservationTask, world: World): Observation {
  const { fails, script = 1 } = world;
  const of = version?.key ?? todayKey;
  const results = (version?.key ?? world.today)?.replace(/#.*/u, "").split(" ") ?? [];
  const cells = [0, 1, 2].map((i) => {
    const result = results[i] ?? "old";
    return { script, input: `f(${i})`, result: result === "?" ? null : result };
  });
  const runs = suites.map(({ key }) => {
    const error = fails?.(of, key);
    return {
      suite: key,
      passed: [`${key} works`],
      failed: error ? [{ name: "a case", error }] : [],
    };
  });
  return { of, cells, suites: runs };
}

/** Throws where an open election has nothing new to do. @param order picks what arrives next. */
export function play(world: World, order: readonly number[] = [0]) {
  const tasks: Task[] = [];
  const asked = (role: Task["role"]) => tasks.filter((task) => task.role === role);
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
      election = recordElectionEntry(election, { role, round, n, model: 0, answer });
    } else election = recordElectionEntry(election, observe(one, world));
  }
}

export function winner(world: World): Winner {
  const { end } = play(world);
  assert(end.kind === "elected", JSON.stringify(end));
  return end.won;
}
