// The review risk: each factor adds its points and is named.
import { expect, it } from "vitest";
import type { Won } from "../../../src/core/election/won.ts";
import { overviewOf } from "../../../src/core/report/behaviour.ts";
import { riskLine } from "../../../src/core/report/risk.ts";
import { judged, planned, told } from "./story.ts";

const run = told([...planned, ...judged(0)]);

const withWinner = (more: Partial<Won>) => ({
  ...run,
  started: { ...run.started, sandboxed: true, detectsTests: true as const },
  units: run.units.map((state) => {
    const { phase } = state;
    if (phase.kind !== "elected" || !phase.won) return state;
    return { ...state, phase: { ...phase, won: { ...phase.won, read: false, ...more } } };
  }),
});

const row = { input: "f(0)", today: "0", after: "1", kind: "also", why: "" } as const;

it.each<[Partial<Won>, string]>([
  [{ lines: 50 }, "1 of 5**: small, run in the sandbox, and elected without dissent."],
  [{ lines: 51 }, "2 of 5**: 51 changed lines."],
  [{ lines: 201 }, "3 of 5**: 201 changed lines."],
  [{ flags: ["capability"] }, "3 of 5**: a red flag needs a decision."],
  [{ changed: [row] }, "2 of 5**: results change that the issue does not ask about."],
  [{ read: true }, "2 of 5**: no test or call shows some of it."],
  [{ runnerUp: 1 }, "2 of 5**: agents disagreed."],
  [{ lines: 900, flags: ["large"], runnerUp: 2 }, "5 of 5**: 900 changed lines; a red flag"],
])("%j: %s", (more, words) => {
  expect(riskLine(withWinner(more))).toContain(words);
});

it.each([
  ["lib.omit(1)", "throws TypeError: lib.omit is not a function", true],
  ["lib.omit(1)", "throws AttributeError: module 'lib' has no attribute 'omit'", true],
  ["lib.trim(1)", "throws TypeError: text.trim is not a function", false],
  ["lib.strip(1)", "throws AttributeError: 'int' object has no attribute 'strip'", false],
])("%s, which %s today, is new code and no risk: %s", (input, today, isNew) => {
  const changed = withWinner({ changed: [{ ...row, input, today }] });
  expect(riskLine(changed).includes("does not ask about")).toBe(!isNew);
  expect(overviewOf(changed)?.added.length).toBe(Number(isNew));
});
