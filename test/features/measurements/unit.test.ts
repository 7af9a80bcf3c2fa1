// The unit that completes a requirement is measured, and seen by a person, before it is merged.
import { describe, expect, it } from "vitest";
import type { Requirement } from "../../../src/core/brief/brief.ts";
import type { Config } from "../../../src/core/config/settings.ts";
import type { Departure } from "../../../src/core/election/outcome.ts";
import { verdictOf } from "../../../src/core/pull-request/record.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { electedPhase, winnerOf } from "../../../src/core/run/unit/state.ts";
import { linesToAccept, measuresOf } from "../../../src/features/measurements/run.ts";
import {
  described,
  briefed,
  briefOf,
  commit,
  elect,
  fold,
  line,
  branchOpened,
  pullPolled,
  merged,
  planOf,
  plus,
  pulled,
  pushed,
  requirement,
  sandboxed,
  startedWith,
  unit,
  verified,
} from "../../core/run/facts.ts";

const measure = { metric: "p99_ms", op: "<=", value: 200 } as const;
const accepted = (method: "measure" | "inspection" | "test"): Requirement =>
  requirement("R1", {
    read: method === "inspection",
    measure: method === "measure" ? measure : null,
  });
const measures = { p99_ms: "node bench.js" };
const plan = planOf(unit("u1"), unit("u2"));

/** Two units that serve R1, side by side, on an open line. */
function under(asked: Requirement, config: Partial<Config> = { measures }): Run {
  return fold(
    startedWith({ sandboxed: true, config: { ...sandboxed.config, ...config } }),
    { kind: "baseTested", at: 0, because: null, tests: 3 },
    briefed(briefOf(plan, [asked])),
    branchOpened,
  );
}

const [head, second, third] = [commit("a"), commit("b"), commit("c")];
const won = (i: number): readonly Event[] => [...elect(i), verified(i, "passed")];
const opened = (i: number, at: typeof head, onto: typeof head): readonly Event[] => [
  pushed(i, at, onto),
  pulled(i),
  pullPolled(i, at, "green"),
];
const reading = (value: number | null, onto = second, because = ""): Event => ({
  kind: "measured",
  at: 0,
  unit: 1,
  attempt: 1,
  onto,
  found: [{ requirement: "R1", value, because }],
});
const keys = (run: Run): string[] =>
  allDueActions(run)
    .map((d) => d.key)
    .filter((key) => key !== "publish");

/** u1 is merged; u2 is elected and verified where the run branch stands now. */
const last = (asked: Requirement, config?: Partial<Config>): Run =>
  plus(
    under(asked, config),
    ...won(0),
    ...won(1),
    ...opened(0, head, line),
    merged(0, head, second),
    verified(1, "passed", { onto: second }),
  );

describe("a measure", () => {
  const run = last(accepted("measure"));

  it("is taken by the settings' command, where the last unit that serves it stands", () => {
    expect(measuresOf(under(accepted("measure")), 0)).toEqual([]);
    expect(measuresOf(run, 1)).toEqual([{ requirement: "R1", measure, command: "node bench.js" }]);
    expect(keys(run)).toEqual([`measure/1/1/${second}`]);
    expect(keys(plus(run, reading(200)))).toEqual([`push/1/1/${second}`]);
  });

  it("is taken anew after the run branch has moved, and never held against another tree", () => {
    const moved = plus(run, reading(200), ...opened(1, third, second), {
      kind: "branchMoved",
      at: 0,
      head: commit("d"),
    });
    const rebuilt = plus(moved, verified(1, "passed", { onto: commit("d") }));
    expect(keys(moved)).toEqual([`verify/1/1/${commit("d")}`]);
    expect(keys(rebuilt)).toEqual([`measure/1/1/${commit("d")}`]);
  });

  const gateAt = (event: Event, approvedBy: readonly string[] = []) =>
    verdictOf(
      plus(run, event, ...opened(1, third, second), pullPolled(1, third, "green", { approvedBy })),
      1,
    );

  it("opens the gate when it reaches its threshold", () => {
    const verdict = gateAt(reading(200));
    expect(verdict.kind).toBe("open");
    expect(verdict.conditions.at(-1)).toMatchObject({
      name: "measured numbers",
      detail: "R1 p99_ms <= 200: measured 200",
    });
  });

  it.each([
    [reading(200.5), "a threshold is missed: R1 p99_ms <= 200: measured 200.5"],
    [
      reading(null, second, "it said nothing"),
      "a threshold is missed: R1 p99_ms <= 200: it said nothing",
    ],
  ])("holds the gate with a sentence when it does not", (event, detail) => {
    const verdict = gateAt(event);
    expect(verdict.kind).toBe("waiting");
    expect(verdict.conditions).toContainEqual({
      kind: "waivable",
      name: "measured numbers",
      state: "asks",
      detail,
    });
    expect(gateAt(event, ["ann"]).kind).toBe("open");
  });

  it("is a person's to see where the settings name no command, or there is no sandbox", () => {
    const unnamed = last(accepted("measure"), { measures: { other: "node bench.js" } });
    expect(measuresOf(unnamed, 1)).toEqual([]);
    expect(linesToAccept(unnamed, 1)).toEqual(["R1 p99_ms <= 200"]);
    expect(linesToAccept(last(accepted("measure"), { measures, test: null }), 1)).toHaveLength(1);
    const inherited = { ...accepted("measure"), measure: { ...measure, metric: "toString" } };
    expect(measuresOf(last(inherited), 1)).toEqual([]);
  });
});

describe("a result other than the brief's example", () => {
  const departure = { call: "f()", today: "1", result: "throws Error: at 8" };
  const holdsGate = (more: Partial<Departure>) => {
    const run = fold(
      startedWith(sandboxed),
      { kind: "baseTested", at: 0, because: null, tests: 3 },
      briefed(briefOf(plan, [accepted("test")])),
      branchOpened,
      elect(0),
    );
    const departures = [{ ...departure, expected: "throws Error: at 7", ...more }];
    const units = run.units.map((state) => {
      const own = winnerOf(state);
      return own ? { ...state, phase: electedPhase({ ...own, departs: true, departures }) } : state;
    });
    return linesToAccept({ ...run, units }, 0).length > 0;
  };

  it("needs no review where the brief only guessed", () => {
    expect(holdsGate({})).toBe(false);
  });

  it("needs none where a call that fails today has no stated result", () => {
    expect(holdsGate({ today: "throws TypeError", expected: "" })).toBe(false);
  });

  it.each<[string, Partial<Departure>]>([
    ["the issue names the result", { expected: '"Body"' }],
    ["the result was to stay", { expected: "" }],
    ["nothing has changed", { result: "1" }],
    ["a ballot objected", { isDoubted: true }],
  ])("needs one where %s", (_, more) => {
    expect(holdsGate(more)).toBe(true);
  });
});

describe("an inspection", () => {
  const intoBase = last(accepted("inspection"), { measures, merge: { into: "base" } });
  const run = described(plus(intoBase, ...opened(1, third, second)));

  it("is one line for many requirements in an issue of a backlog", () => {
    const one = under(accepted("inspection"));
    const parent = { isBacklog: true } as NonNullable<Run["started"]["parent"]>;
    const requirements = one.requirements.flatMap((it) => [it, it, it]);
    const lines = linesToAccept({ ...run, requirements, started: { ...run.started, parent } }, 1);
    expect(lines).toEqual(["no test shows several of its requirements, so please read its change"]);
  });

  it("leaves a threshold that nothing measures out of that one line", () => {
    const measure = { metric: "size_kb", op: "<=", value: 9 } as const;
    const parent = { isBacklog: true } as NonNullable<Run["started"]["parent"]>;
    const requirements = run.requirements.flatMap((it) => [it, it, { ...it, measure }]);
    const lines = linesToAccept({ ...run, requirements, started: { ...run.started, parent } }, 1);
    expect(lines).toEqual([expect.stringContaining("several"), "R1 size_kb <= 9"]);
  });

  it("holds the unit that completes its requirement until a person approves", () => {
    expect(linesToAccept(under(accepted("inspection")), 0)).toEqual([]);
    expect(verdictOf(run, 1).conditions).toContainEqual({
      kind: "acceptance",
      name: "acceptance by a person",
      state: "asks",
      detail: expect.stringContaining(
        "no test shows that this holds, so please check it: R1 holds.",
      ),
    });
    expect(keys(run)).toContain(`postGate/1/${third}/action_required`);
    const approved = plus(run, pullPolled(1, third, "green", { approvedBy: ["ann"] }));
    expect(verdictOf(approved, 1).kind).toBe("open");
  });

  it("does not keep a stale unit from being rebuilt where it will be looked at", () => {
    const moved = plus(run, { kind: "branchMoved", at: 0, head: commit("d") });
    expect(keys(moved)).toEqual([`verify/1/1/${commit("d")}`]);
  });

  it("asks nobody where tests accept", () => {
    expect(linesToAccept(last(accepted("test")), 1)).toEqual([]);
  });
});
