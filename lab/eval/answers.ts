// Simulated samples and observations for the election of a unit, in the forms that its rules read.
import {
  todayKey,
  type Answer,
  type Observation,
  type ObservationTask,
  type Patch,
  type Suite,
  type Task,
  type TaskOf,
} from "../../src/core/election/election.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Random } from "../simulate/random.ts";
import { draft, failures, fixed, tried, writeTests, type Agent } from "./agent.ts";
import { examples, review, type Proposal } from "./ballots.ts";
import { demands, inputs, resultOf, type Issue, type Results } from "./world.ts";

/** What each patch does or expects, by its key. The rules never see it. */
export type Truth = Map<string, Results>;

/** What the patch with this key does; asserts that it was written. */
export function truthOf(truth: Truth, key: string): Results {
  const results = truth.get(key);
  assert(results !== undefined, `no simulated agent wrote ${key}`);
  return results;
}

/** An agent's answer to a task of a unit's election; new patches are added to `truth`. */
export function answerTo(task: Task, agent: Agent, brief: Proposal, truth: Truth): Answer {
  assert(task.role !== "reading", "a unit's election reads no specification");
  assert(task.role !== "brief" && task.role !== "approval", "a unit's election asks for no brief");
  const patch = (key: string, results: Results): Patch => {
    truth.set(key, results);
    const lines = agent.random.between(5, 50);
    return { key, edits: [], diff: key, lines, flags: [], warned: [] };
  };
  const suite = (): Suite => {
    const tests = writeTests(agent);
    const cases = Object.keys(tests);
    return { kind: "tests", red: true, cases, ...patch(`${task.role} tests ${task.n}`, tests) };
  };
  switch (task.role) {
    case "tests":
      return suite();
    case "amend": {
      const fails = (): boolean => agent.errs(agent.issue.world.fixBreaks);
      return fails() && (!agent.replies() || fails()) ? failed("amended tests fail") : task.suite;
    }
    case "code":
    case "repair": {
      if (brief.omitsOutdated) {
        agent.replies();
        return failed("an outdated test fails");
      }
      const code = codeFor(task, agent, truth);
      if (!code) return failed("a test fails");
      const tests = task.role === "code" && task.withTests && { suite: suite() };
      return { kind: "code", ...patch(code.key, code.results), ...tests };
    }
    case "script":
      return { kind: "script", text: scriptFor(task, agent, truth).join() };
    case "review":
      return review(agent, task.findings, (key) => truthOf(truth, key));
  }
}

const failed = (cause: string): Answer => ({ kind: "spoiled", flag: "check", cause });

function codeFor(task: TaskOf<"code" | "repair">, agent: Agent, truth: Truth) {
  const repeated = (results: Results): readonly string[] =>
    task.refused.flatMap((one) =>
      one.kind === "result" && resultOf(results, one.input) === one.result ? [one.input] : [],
    );
  if (task.role === "code") return tried(agent, draft(agent), repeated);
  const told = task.refused.map(({ why }) => why);
  return tried(agent, fixed(agent, truthOf(truth, task.version.key), told), repeated);
}

function scriptFor({ versions }: TaskOf<"script">, { issue, random }: Agent, truth: Truth) {
  const { scriptHits, scriptHitsDifference } = issue.world;
  return [...inputs, ...(issue.unsteady ? ["clock"] : [])].filter((input) => {
    const results = new Set(versions.map(({ key }) => resultOf(truthOf(truth, key), input)));
    return random.chance(results.size > 1 ? scriptHitsDifference : scriptHits);
  });
}

const unchanged: Results = Object.fromEntries(demands.map((input) => [input, "old"]));

/** What a sandbox would report for the examples, scripts and tests on one version. */
export function observe(
  { version, scripts, suites }: ObservationTask,
  { world }: Issue,
  random: Random,
  truth: Truth,
): Observation {
  const results = version ? truthOf(truth, version.key) : unchanged;
  const time = random.chance(world.looksSteady) ? `time ${random()}` : null;
  const called = [examples, ...scripts.map((text) => text.split(",").filter(Boolean))];
  return {
    of: version?.key ?? todayKey,
    cells: called.flatMap((some, script) =>
      some.map((input) => {
        return { script, input, result: input === "clock" ? time : resultOf(results, input) };
      }),
    ),
    suites: suites.map(({ key }) => {
      const tests = truthOf(truth, key);
      const red = failures(tests, results).map((name) => ({
        name,
        error: resultOf(results, name),
      }));
      const passed = Object.keys(tests).filter((name) => !red.some((one) => one.name === name));
      return { suite: key, passed, failed: red };
    }),
  };
}
