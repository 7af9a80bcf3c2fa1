// What holds of every election of a unit, whatever agents answer and whenever it arrives.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { unsteady } from "../../../src/core/comparison/script-output.ts";
import { decideUnit } from "../../../src/core/election/decide.ts";
import { recordElectionEntry } from "../../../src/core/election/election.ts";
import { spoiled } from "../run/facts.ts";
import { play, rules, type World } from "./world.ts";

const verdicts = ["asked", "fine", "misses", "breaks", "open"] as const;

const version = fc
  .tuple(
    fc.constantFrom("new", "new", "new", "other", "wrong", "?", "-a"),
    fc.constantFrom("old", "old", "x", "crash", "crash", "unclear", "?"),
    fc.nat(1),
  )
  .map(([first, second, text]) => `${first} ${second}#${text}`);

const honest = fc.record({
  code: fc.array(version, { minLength: 1, maxLength: 8 }),
  repair: version,
});

/** With ballots that err, failing cases, spoiled samples in every role, and other panels. */
const unruly = fc
  .tuple(
    honest,
    fc.func(fc.nat(30)),
    fc.record({
      ballots: fc.integer({ min: 1, max: 5 }),
      testAuthors: fc.nat(3),
      scripts: fc.nat(2),
      observes: fc.boolean(),
      read: fc.boolean(),
      isJudgedByRule: fc.boolean(),
    }),
  )
  .map(([world, die, panels]): World => ({
    ...world,
    rules: panels,
    judge: ({ id }, n) => verdicts[die(id, n)],
    fails: (key, suite) => (die(key, suite) < 5 ? "no" : undefined),
    answer: ({ role, round, n }) => (die(role, round, n) < 6 ? spoiled(`slip ${n}`) : undefined),
  }));

const order = fc.array(fc.nat(9), { minLength: 1 });
const often = { numRuns: 200 };

describe("every election", () => {
  it("comes to the same in any order of arrival, and after being stored", () => {
    fc.assert(
      fc.property(unruly, order, (world, picks) => {
        const { end, election } = play(world, picks);
        expect(end).toEqual(play(world).end);
        const stored = JSON.parse(JSON.stringify(election));
        expect(decideUnit(stored, { ...rules, ...world.rules })).toEqual(end);
        expect(
          [...election.samples, ...election.observations].reduce(recordElectionEntry, election),
        ).toBe(election);
      }),
      often,
    );
  });

  it("ends within its limits, and draws no code that it does not count", () => {
    fc.assert(
      fc.property(unruly, order, (world, picks) => {
        const { end, asked } = play(world, picks);
        expect(asked("code").length).toBeLessThanOrEqual(rules.rule.samplesMax);
        expect(asked("repair").length).toBeLessThanOrEqual(1);
        if (end.kind === "elected") expect(end.won.samples).toBe(asked("code").length);
        else expect(end.cause).toMatch(/\w$/u);
      }),
      often,
    );
  });

  it("counts no spoiled sample, and keeps to its margins", () => {
    fc.assert(
      fc.property(unruly, (world) => {
        const { end, election } = play(world);
        if (end.kind !== "elected") return;
        const valid = election.samples.filter(
          (one) => one.role === "code" && one.answer.kind === "code",
        );
        const { votes, runnerUp, agreed } = end.won;
        expect(votes + runnerUp).toBeLessThanOrEqual(valid.length);
        expect(votes - runnerUp).toBeGreaterThanOrEqual(runnerUp === 0 ? 3 : 5);
        expect(agreed).toHaveLength(votes);
      }),
      often,
    );
  });

  it("elects nothing that misses or is open, and flags an unrepaired regression", () => {
    fc.assert(
      fc.property(honest, (world) => {
        const { end, asked } = play(world);
        if (end.kind !== "elected") return;
        const { key, flags } = end.won;
        expect(key).not.toMatch(/wrong|unclear/u);
        expect(flags.includes("regression")).toBe(key.includes("crash"));
        if (key.includes("crash")) expect(asked("repair")).toHaveLength(1);
      }),
      often,
    );
  });
});

describe("a version whose result differs between runs", () => {
  it("does not win on the votes of those that give what the issue asks for", () => {
    const code = ["new x", "new y", "? x"];
    const ruled = (verdict: "misses" | "fine") =>
      play({
        code,
        judge: (one) => (one.kind === "result" && one.result === unsteady ? verdict : undefined),
      }).end;
    expect(ruled("misses")).toMatchObject({ won: { key: "new x" } });
    expect(ruled("fine")).toMatchObject({ won: { key: "new x" } });
    expect(play({ code, today: "throws" }).end).toMatchObject({ won: { key: "new x" } });
  });
});
