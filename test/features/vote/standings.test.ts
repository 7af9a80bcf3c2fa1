// Which candidates tests put behind, in a vote without a model.
import { expect, it } from "vitest";
import { findLeaders, standingsOf, type Row } from "../../../src/features/vote/model/standings.ts";

function rowOf(ends: Readonly<Record<string, string>>): Row {
  const results = Object.entries(ends).map(
    ([key, text]) => [key, { text, isWrong: false }] as const,
  );
  return { test: "brought", setup: [], call: "", today: "fails", results: new Map(results) };
}

it("counts it as no pass if a rival's tests do not load", () => {
  const rows = [rowOf({ a: "passes", b: "fails" }), rowOf({ a: "fails", b: "passes" })];
  expect(findLeaders(["a", "b", "c"], rows).leaders).toEqual(["a", "b", "c"]);
  expect(findLeaders(["a", "b", "c"], rows.slice(1)).leaders).toEqual(["b", "c"]);
});

it("shows the test that decides first, also where a call divides the candidates alike", () => {
  const test = { ...rowOf({ a: "passes", b: "fails" }), call: "the test", author: "a" };
  const call = { setup: [], call: "f()", today: test.today, results: test.results };
  const rewritten = { ...test, call: "an old test", isRewritten: true };
  const rows = [call, rewritten, test, { ...test, author: "b" }];
  const columns = ["a", "b"].map((key) => ({ key, name: key, flags: [], lines: 1 }));
  const shown = standingsOf(columns, rows, { winner: "a", leaders: ["a"], sound: ["a", "b"] });
  expect(shown.rows.map((row) => row.call)).toEqual(["the test", "f()"]);
  expect(shown.candidates[1]?.reasons).toEqual([
    "it fails an old test of a",
    "it fails the test of a",
  ]);
});
