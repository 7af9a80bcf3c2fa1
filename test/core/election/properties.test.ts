// What holds of every election of a unit, whatever agents answer and whenever it arrives.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decideUnit } from "../../../src/core/election/decide.ts";
import { correctedIn } from "../../../src/core/election/findings.ts";
import { recordElectionEntry } from "../../../src/core/election/election.ts";
import { objects, spoiled } from "../run/answers.ts";
import { play, rules, type World } from "./world.ts";

const version = fc
  .tuple(
    fc.constantFrom("new", "new", "new", "other", "wrong", "-a"),
    fc.constantFrom("old", "old", "x", "crash", "crash"),
    fc.nat(1),
  )
  .map(([first, second, text]) => `${first} ${second}#${text}`);

const honest = fc.record({
  code: fc.array(version, { minLength: 1, maxLength: 8 }),
  repair: version,
});

/** With voters who err, failing cases, spoiled samples in every role, and other panels. */
const unruly = fc
  .tuple(
    honest,
    fc.func(fc.nat(30)),
    fc.record({
      approvalsMin: fc.nat(3),
      testAuthors: fc.nat(3),
      withTests: fc.boolean(),
      observes: fc.boolean(),
      countsAnswers: fc.boolean(),
    }),
  )
  .map(([world, die, panels]): World => ({
    ...world,
    rules: panels,
    fails: (key) => die(key) < 5,
    answer({ role, round, n }) {
      const cast = die(role, round, n);
      if (cast < 6) return spoiled(`slip ${n}`);
      return role === "vote" && cast < 12 ? objects(`doubt ${n}`) : undefined;
    },
  }));

const order = fc.array(fc.nat(9), { minLength: 1 });
const often = { numRuns: 200 };

describe("every election", () => {
  it("comes to the same in any order of arrival, and after being stored", async () => {
    await fc.assert(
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

  it("ends within its limits, and draws no code that it does not count", async () => {
    await fc.assert(
      fc.property(unruly, order, (world, picks) => {
        const { end, asked } = play(world, picks);
        expect(asked("code").length).toBeLessThanOrEqual(rules.rule.samplesMax);
        for (const same of Map.groupBy(asked("examine"), ({ purpose }) => purpose).values())
          expect(same.length).toBeLessThanOrEqual(2);
        if (end.kind === "elected") expect(end.won.samples).toBe(asked("code").length);
        else expect(end.cause).toMatch(/\w$/u);
      }),
      often,
    );
  });

  it("is won only by a lead among the usable votes since the last ordinary fault", async () => {
    await fc.assert(
      fc.property(unruly, (world) => {
        const { end, election } = play(world);
        if (end.kind !== "elected") return;
        const { votes, flags, examined } = end.won;
        if (!examined?.isVotedOn) return;
        const usable = election.samples.filter(
          ({ role, round, answer }) => (role === "vote" || round > 0) && answer.kind !== "spoiled",
        );
        const last = usable.findLastIndex(
          ({ role, answer }) =>
            role !== "vote" ||
            (answer.kind === "code" && correctedIn(answer.examination)[0]) ||
            (answer.kind === "vote" && answer.objections[0]),
        );
        if (flags.length > 0) return;
        const lead = Math.max(last < 0 ? rules.rule.lead : 1, world.rules?.approvalsMin ?? 0);
        expect(votes).toBe(usable.length - last - 1);
        expect(votes).toBeGreaterThanOrEqual(lead);
        expect(usable.at(-1)?.answer).toMatchObject({ kind: "vote", objections: [] });
      }),
      often,
    );
  });

  it("flags exactly the faults that stay, after a corrector has tried", async () => {
    await fc.assert(
      fc.property(honest, (world) => {
        const { end, asked } = play(world);
        if (end.kind !== "elected") return;
        const { key, flags } = end.won;
        expect(flags.includes("unmet")).toBe(key.includes("wrong"));
        expect(flags.includes("regression")).toBe(key.includes("crash"));
        if (flags.length > 0) expect(asked("examine").at(-1)?.objections).not.toEqual([]);
      }),
      often,
    );
  });
});
