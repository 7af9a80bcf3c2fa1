// Which later commits count as a revert or a fix of a unit.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compareLines } from "../../../src/core/patch/diff.ts";
import {
  parseDiff,
  rowsBetween,
  touchesUnit,
} from "../../../src/features/outcomes/run/matching-lines.ts";
import {
  commitsWorthReading,
  fateOf,
} from "../../../src/features/outcomes/run/reverted-or-fixed.ts";
import { day, diffText, run, unit } from "./facts.ts";

const other = "function other(x) {\n  if (x) log(x);\n  return null;\n}\n\n";
const old = `${other}function half(n) {\n  return n / 2;\n}\n`;
const body = "  if (n < 0)\n    return null;\n  return n >> 1;\n";
const mine = old.replace("  return n / 2;\n", body);
const fixed = mine.replace("n >> 1", "Math.floor(n / 2)");
const trailers = `Add\n\nQuorum-Run: ${run.run}\nQuorum-Unit: u1`;

type Step = readonly [message: string, text: string, days?: number];

function fate(steps: readonly Step[], [before, after] = [old, mine]) {
  const diff = parseDiff(diffText("a.js", before, after));
  const subject = { unit: { ...unit, diff }, run, root: run };
  const commits = steps.map(([message, text, days = 1], i) => ({
    sha: `c${i}`,
    at: days * day,
    message,
    isMerge: message.startsWith("Merge "),
    diff: new Map([["a.js", rowsBetween(steps[i - 1]?.[1] ?? before, text)]]),
  }));
  const read = new Map(commitsWorthReading(subject, commits).map((one) => [one.sha, one.diff]));
  const { mergedAt, later } = fateOf(subject, commits, read);
  return mergedAt === null ? "unmerged" : (later?.kind ?? "stayed");
}

it.each<[string, string, ...Step[]]>([
  ["a revert", "reverted", ['Revert "Add"', old]],
  ["a revert after a year", "reverted", ["Roll back halving", old, 365]],
  ["a revert that does not say so", "reverted", ["Go back to division", old]],
  ["a revert by its hash", "reverted", ["Out\n\nThis reverts commit c0.", fixed]],
  ["a revert that is reverted", "stayed", ['Revert "Add"', old], ['Reapply "Add"', mine, 90]],
  ["a fix of its line", "fixed", ["fix(math): large numbers", fixed]],
  ["a fix by its pull request", "fixed", ["Merge pull request #9 from a/b\n\nFix it", fixed]],
  ["a new guard", "fixed", ["Fix NaN", mine.replace("  if (n <", "  check(n);\n  if (n <")]],
  ["a fix of its common line", "fixed", ["Fix", mine.replace("    return null", "    return 0")]],
  ["a fix of the same line elsewhere", "stayed", ["Fix", mine.replace("return null", "return 0")]],
  ["a fix that only indents it", "stayed", ["Fix", mine.replaceAll("  ", "\t")]],
  ["a fix that only changes line ends", "stayed", ["Fix", mine.replaceAll("\n", "\r\n")]],
  ["a fix after the window", "stayed", ["Fix it", fixed, 32]],
  ["a refactoring", "stayed", ["Use the prefix form", fixed]],
  ["a cosmetic fix", "stayed", ["Fix lint", fixed]],
  ["a merge of branches", "stayed", ["Merge branch 'main' into fix-it", fixed]],
])("%s: %s", (_, expected, ...steps) => {
  expect(fate([[trailers, mine], ...steps])).toBe(expected);
});

it("finds a squash without trailers by its number or its lines, and nothing else", () => {
  expect(fate([["Fix halving (#2)", fixed]])).toBe("stayed");
  expect(fate([["Fix halving", mine]])).toBe("stayed");
  expect(fate([["Fix halving (#3)", fixed]])).toBe("unmerged");
});

it("does not take new code that moves away for a revert", () => {
  const steps = (title: string): Step[] => [
    [trailers, mine],
    [title, ""],
  ];
  expect(fate(steps("Move it to b.js"), ["", mine])).toBe("stayed");
  expect(fate(steps("Revert the feature"), ["", mine])).toBe("reverted");
});

it("leaves out a changelog, and reads lines that look like a diff's header", () => {
  const code = diffText("a.sql", "-- one\n", "++ two\n");
  const diff = parseDiff(`${code}\n${diffText("CHANGELOG.md", "", "New\n")}`);
  const rows = [
    { sign: "-", text: "-- one" },
    { sign: "+", text: "++ two" },
  ];
  expect([...diff]).toEqual([["a.sql", rows]]);
});

it("knows that a unit is unmerged only from a history that was read", () => {
  const subject = { unit, run, root: run };
  expect([[], null].map((all) => fateOf(subject, all, new Map()).isSeen)).toEqual([true, false]);
});

it("keeps only a few rows of a long file", () => {
  const long = Array.from({ length: 1000 }, (_, n) => `f(${n});\n}\n\n`).join("");
  expect(rowsBetween(long, long.replace("f(500)", "g()")).length).toBeLessThan(10);
});

it("finds the same fixes in those rows as in the whole file", async () => {
  const line = fc.constantFrom("a", "b", "c", "d", "}", "");
  const lines = (maxLength: number) => fc.array(line, { maxLength });
  const edit = fc.tuple(fc.nat(12), fc.nat(2), lines(3));
  const edited = (all: string[], [at, gone, come]: [number, number, string[]]) =>
    all.toSpliced(at, gone, ...come);
  const property = fc.property(lines(20), edit, edit, (start, first, second) => {
    const before = ["top", ...edited(start, first)];
    const after = ["top", ...edited(before.slice(1), second)];
    const own = compareLines(["top", ...start], before).filter(({ text }) => text !== "");
    const all = [rowsBetween(before.join("\n"), after.join("\n")), compareLines(before, after)];
    const [few, whole] = all.map((rows) =>
      touchesUnit(new Map([["a", own]]), new Map([["a", rows]])),
    );
    return few === whole;
  });
  await fc.assert(property, { numRuns: 3000 });
});
