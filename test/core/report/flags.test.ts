// Describes the red flags of elected code.
import { describe, expect, it } from "vitest";
import { flagLine, flagTable, meanings } from "../../../src/core/report/flags.ts";
import { noFlagging } from "../../../src/core/run/history/flagging.ts";
import { elect, opened, planOf, plus, unit } from "../run/facts.ts";

describe("the report on red flags", () => {
  it("reads as a table, with unknown flags last", () => {
    const flags = new Map([
      ["constructor", { spoiled: 0, marked: 1 }],
      ["stub", { spoiled: 2, marked: 1 }],
    ]);
    expect(flagTable({ samples: 10, valid: 8, flags }).split("\n")).toEqual([
      "10 samples, 8 valid.",
      "",
      "red flag     does   flagged  share   spoiled  marked",
      "stub         spoil  3        30.0 %  2        1",
      "constructor  -      1        10.0 %  0        1",
    ]);
    expect(flagTable(noFlagging)).toContain("No red flag was raised.");
  });

  it("names the flags of elected code", () => {
    const run = opened(planOf(unit("u1")));
    expect(flagLine(run)).toBeNull();
    const flagged = plus(run, elect(0, 1, { warned: ["debug"] }));
    expect(flagLine(flagged)).toBe("red flags on elected code: debug");
  });

  it("says what flags mean, in the table's order, and nothing of unknown ones", () => {
    expect(
      meanings(["swallowed", "large", "constructor"]).map((line) => line.slice(0, 14)),
    ).toEqual(["- `large`: The", "- `swallowed`:"]);
  });
});
