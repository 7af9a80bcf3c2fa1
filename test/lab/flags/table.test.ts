// The table that `flags` prints.
import { expect, it } from "vitest";
import { noFlagging } from "../../../lab/flags/count.ts";
import { flagTable } from "../../../lab/flags/table.ts";

it("reads as a table, with unknown flags last", () => {
  const flags = new Map([
    ["constructor", { spoiled: 0, marked: 1 }],
    ["stub", { spoiled: 2, marked: 1 }],
  ]);
  expect(flagTable({ samples: 10, valid: 8, flags }).split("\n")).toEqual([
    "10 samples, 8 valid.",
    "",
    "red flag     does    flagged  share   spoiled  marked",
    "stub         person  3        30.0 %  2        1",
    "constructor  -       1        10.0 %  0        1",
  ]);
  expect(flagTable(noFlagging)).toContain("No red flag was raised.");
});
