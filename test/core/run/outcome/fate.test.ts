// Which later commits count as a revert or a fix of a unit.
import { expect, it } from "vitest";
import { fateOf, worthReading } from "../../../../src/core/run/outcome/fate.ts";
import { parseDiff, rowsBetween } from "../../../../src/core/run/outcome/lines.ts";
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
  const read = new Map(worthReading(subject, commits).map((one) => [one.sha, one.diff]));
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
