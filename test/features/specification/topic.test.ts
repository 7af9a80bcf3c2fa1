// The words by which a file of conformance tests is named.
import { expect, it } from "vitest";
import { documentsOf, topicOf } from "../../../src/features/specification/model/outline.ts";

const titles = {
  "d1.1": "Table Instructions",
  "d1.1.1": ":math:`\\TABLEGET`",
  "d1.1.2": "Growth",
  "d1.1.2.p2": "Growth (continued)",
  "d1.2": "Memory Instructions",
  "d1.2.1": "Loads",
  "d1.3": "概要",
};
const path = "spec/exec/instructions.rst";
const own = Object.entries(titles).map(([id, title]) => ({ id, title, path, line: 1, text: "" }));
const other = { id: "d2.1", title: "Other", path: "spec/other.rst", line: 1, text: "" };

it.each([
  [1, 3, "exec instructions table"],
  [1, 2, "exec instructions tableget"],
  [3, 4, "exec instructions growth"],
  [2, 6, "exec instructions table to memory"],
  [5, 7, "exec instructions"],
  [0, 0, ""],
])("names the sections from %i up to %i", (from, to, topic) => {
  expect(topicOf(own.slice(from, to), [...own, other]).join(" ")).toBe(topic);
});

it("leaves out the document where there is only one", () => {
  expect(topicOf(own.slice(4, 6), own)).toEqual(["memory", "instructions"]);
});

it("joins small documents, and names the first and the last", () => {
  const all = [40, 50, 60, 300, 10].map((chars, i) => ({
    ...other,
    id: `d${i}.1`,
    path: `part${i}.md`,
    text: "x".repeat(chars),
  }));
  expect(documentsOf(all, 100).map((one) => topicOf(one, all).join(" "))).toEqual([
    "part0 to part1",
    "part2 other",
    "part3 other",
    "part4 other",
  ]);
});
