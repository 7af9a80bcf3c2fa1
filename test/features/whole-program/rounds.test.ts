// Rounds of the conformance unit: fixes by cause, their limit, and units that end without a change.
import { expect, it } from "vitest";
import type { Answer, Leftover, Task } from "../../../src/core/election/election.ts";
import { eventLine } from "../../../src/core/report/terminal/live.ts";
import type { Action } from "../../../src/core/run/action.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { startReadyUnits, withUnitPlan } from "../../../src/core/run/unit/plan.ts";
import { agreeing } from "../../core/run/answers.ts";
import {
  briefOf,
  code,
  line,
  maintainer,
  merged,
  opened,
  patch,
  planOf,
  plus,
  sandboxed,
  stateOf,
  stepsOf,
  unit,
  verified,
} from "../../core/run/facts.ts";

interface World {
  /** Each case is named after the file that ballots blame. */
  readonly failing?: readonly string[];
  readonly leftovers?: readonly Leftover[];
  readonly fixedByOthers?: true;
  readonly lacks?: "survey" | "suites";
}

function started(): Run {
  const run = opened(planOf(unit("u1"), unit("u2")), sandboxed);
  const units = [{ ...unit("u1"), duty: { kind: "conformance" } }] as const;
  return startReadyUnits(withUnitPlan({ ...run, active: [] }, { units }));
}

function answerTo(task: Task, isCleanup: boolean): Answer {
  if (task.role === "brief") return { kind: "brief", brief: briefOf(planOf()) };
  if (task.role === "tests") return { kind: "tests", ...patch("tests"), red: true, cases: [] };
  if (task.role === "examine" || task.role === "vote") return agreeing(task);
  if (task.role !== "review")
    return isCleanup ? { kind: "spoiled", flag: "check", cause: "it fails" } : code("fix");
  const marks = task.findings.map(
    (one) => ({ finding: one.id, verdict: "misses", why: one.name }) as const,
  );
  return { kind: "review", marks };
}

function eventsOf(action: Action, world: World): readonly Event[] {
  const { failing = [], leftovers = [], fixedByOthers } = world;
  if (action.kind === "sample") {
    const sample = {
      ...action.task,
      model: 0,
      answer: answerTo(action.task, leftovers.length > 0 && action.unit === 1),
    };
    return [{ ...action, kind: "answered", at: 0, sample }];
  }
  if (action.kind === "verify" && action.unit > 0) {
    const isMoot = fixedByOthers && action.unit === 1;
    return [isMoot ? verified(action.unit, "failed") : merged(action.unit, line, line)];
  }
  if (action.kind !== "observe") return [];
  const passed = fixedByOthers && action.attempt > 1 ? failing : [];
  const failed = failing
    .filter((name) => !passed.includes(name))
    .map((name) => ({ name, error: "" }));
  const observation = {
    of: action.observing.version?.key ?? "today",
    cells: [],
    suites: action.observing.suites.map(({ key }) => ({ suite: key, passed, failed })),
    ...(world.lacks === "suites" && { suites: [] }),
    ...(world.lacks !== "survey" && { survey: { readings: [], readme: [], leftovers } }),
  };
  return [{ ...action, kind: "observed", at: 0, observation }];
}

const dueEvents = (run: Run, world: World) =>
  allDueActions(run).flatMap(({ action }) => eventsOf(action, world));

function played(run: Run, world: World): Run {
  const events = dueEvents(run, world);
  return events.length === 0 ? run : played(plus(run, events), world);
}

it("groups failures, asks a person after three rounds, and allows one more for an answer", () => {
  const world = { failing: ["a.ts one", "b.ts two", "a.ts three"] };
  const run = played(started(), world);
  expect(run.plan.units[1]?.duty).toEqual({ kind: "fix", cases: ["a.ts one", "a.ts three"] });
  expect(run.plan.units).toHaveLength(2 + 3 * 2);
  expect(stateOf(run, 0).phase).toMatchObject({
    question: { text: expect.stringContaining("b.ts two") },
  });
  const answered = plus(run, { kind: "chosen", at: 0, by: maintainer, unit: 0, text: "A" });
  expect(played(answered, world).plan.units).toHaveLength(2 + 4 * 2);
  expect(stateOf(played(answered, {}), 0).phase.kind).toBe("elected");
});

it("keeps the plan's entry files when a person answers", () => {
  const asking = played(started(), { failing: ["a.ts one"] });
  const run = { ...asking, plan: { ...asking.plan, entry: ["index.ts"] } };
  const answered = plus(run, { kind: "chosen", at: 0, by: maintainer, unit: 0, text: "A" });
  expect(answered).toMatchObject({ answeredQuestions: [{}], plan: { entry: ["index.ts"] } });
});

it("skips a fix whose cases another unit made pass", () => {
  const run = played(started(), { failing: ["a.ts one"], fixedByOthers: true });
  expect(stateOf(run, 1).skipped).toBe("another unit fixed its failures");
  expect(stateOf(run, 0).phase).toMatchObject({ kind: "elected", won: { cases: ["a.ts one"] } });
});

it("tries a clean-up once, and keeps what remains for the report", () => {
  const leftovers = [{ kind: "unused", refs: ["a.ts#f"] }] as const;
  const run = played(started(), { leftovers });
  expect(run.plan.units.map(({ duty }) => duty?.kind)).toEqual([
    "conformance",
    "cleanup",
    "readme",
  ]);
  expect(run.units.map(({ phase }) => phase.kind)).toEqual(["elected", "merged", "merged"]);
  expect(run.features.wholeProgram?.last.survey.leftovers).toEqual(leftovers);
});

it.each(["survey", "suites"] as const)("blocks when an observation lacks its %s", (lacks) => {
  expect(stateOf(played(started(), { lacks }), 0).phase).toMatchObject({
    kind: "blocked",
    cause: expect.stringContaining("gave no result"),
  });
});

it("names batches and the end of the check in live lines", () => {
  let run = started();
  const lines: (string | null)[] = [];
  for (let told = dueEvents(run, {}); told.length > 0; told = dueEvents(run, {})) {
    for (const one of told)
      lines.push(...stepsOf(run, one).map(([event, after]) => eventLine(event, (run = after))));
  }
  expect(lines).toContainEqual(expect.stringContaining("test suite 1 for batch 1:"));
  expect(lines.at(-1)).toBe("u1 (attempt 2) finished the check of the whole program");
});
