// Which requests share an attempt, and which of a corrector's notes count as answers to decisions.
import { expect, it } from "vitest";
import type { Event } from "../../../src/core/run/event.ts";
import { answersNotedIn, readDecisionNotes } from "../../../src/core/review-comments/prompts.ts";
import { receiptsDue } from "../../../src/core/review-comments/run/remarks.ts";
import { maintainer, plus } from "../run/facts.ts";
import { choose, even, minute, revision, single } from "../decisions/facts.ts";

it.each([
  ["share the next attempt", {}, [0, 0, 0]],
  ["of a migrated journal keep their own attempts", { hasOwnAttempt: true }, [0, 0, undefined]],
] as const)("requests that wait %s", (_, fields, units) => {
  const working = choose(single(), "1b");
  const requests = ["a", "b"].map((key): Event => ({
    kind: "fixRequested",
    at: 0,
    by: maintainer,
    key,
    text: key,
    ...fields,
  }));
  const run = plus(working, requests, revision(working, 0));
  expect(run.remarks?.rounds.map(({ unit }) => unit)).toEqual(units);
});

it.each([
  ["COMMENT 1 DECIDES 2: b", ["They go up."]],
  ["- **COMMENT 1 DECIDES 2:** `2b`.", ["They go up."]],
  ["COMMENT 1 DECIDES 2: Ties go down.", ["Ties go down."]],
  ["COMMENT 1 DECIDES 2: a", []],
  ["COMMENT 1 DECIDES 2: c", []],
  ["COMMENT 1 DECIDES 3: b", []],
  ["COMMENT 2 DECIDES 2: b", []],
  ["@@ notes.txt new\nCOMMENT 1 DECIDES 2: b", []],
])("%j records %j", (body, answers) => {
  const remark = { key: "review 1", by: "ann", text: "On ties: no." };
  const notes = readDecisionNotes(body, [remark], [minute, even]);
  expect(answersNotedIn(notes, remark)).toEqual(
    answers.map((answer) => ({ decision: even.says, answer })),
  );
});

it.each([
  [{}, []],
  [{ demand: { of: "code", says: "Rename it." } }, ["review 1"]],
] as const)("possible talk that is read as %j gets the receipts %j", (reading, keys) => {
  const remarks = [{ key: "review 1", by: "ann", text: "Bob?", mayBeTalk: true }] as const;
  const run = plus(
    single(),
    { kind: "remarksRead", at: 0, pull: 100, reviews: [1], remarks },
    { kind: "messageRead", at: 0, nth: 0, reading, results: [] },
  );
  expect(receiptsDue(run).map(({ key }) => key)).toEqual(keys);
});
