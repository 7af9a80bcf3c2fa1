// Every pull request has one record, one poll and one gate. These tests keep it so.
import { expect, it } from "vitest";
import { sources } from "./source.ts";

const shipped = sources("src").map(({ file, lines }) => ({
  file,
  code: lines.filter((line) => !/^\s*(?:\/\/|\/?\*)/u.test(line)).join("\n"),
}));

/** The file of each match. */
const placesOf = (pattern: RegExp): readonly string[] =>
  shipped.flatMap(({ file, code }) => [...code.matchAll(pattern)].map(() => file));

it("reads the stored final pull request in few files outside its folder", () => {
  const readers = placesOf(/\.final\b|[{,]\s+final(?:[,:]|\s+\})/gu).filter(
    (file) => !/^src\/core\/(?:pull-request|run\/format\d)\//u.test(file),
  );
  expect(readers).toContain("src/core/final-pull-request/run/amendments.ts");
  const files = [...new Set(readers)];
  expect(files.length, `ask core/pull-request/state.ts instead: ${files.join()}`).toBeLessThan(11);
});

it("polls CI in one place", () => {
  expect(placesOf(/(?<!function )\bpollCi\(/gu)).toEqual([
    "src/engine/actions/poll-pull-request.ts",
  ]);
});

it("asks the gate in one place, which adds the conditions of features", () => {
  expect(placesOf(/(?<!function )\bevaluateGate\(/gu)).toEqual(["src/core/pull-request/record.ts"]);
});

it("words and posts a verdict in one place", () => {
  const gate = "src/engine/actions/gate.ts";
  expect(placesOf(/(?<!function )\bgateCheck\(/gu)).toEqual([gate]);
  // The other is on commits that no run judges.
  expect(placesOf(/name: gateName/gu).toSorted()).toEqual([
    "src/adapters/github/trigger/neutral-gate.ts",
    gate,
  ]);
});
