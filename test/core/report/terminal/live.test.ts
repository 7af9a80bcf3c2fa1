// One line a fact: what somebody sees who watches a run in a terminal.
import { expect, it } from "vitest";
import { dollars, duration, utcTimeText } from "../../../../src/core/report/numbers.ts";
import { eventLine, localEventLine } from "../../../../src/core/report/terminal/live.ts";
import * as facts from "../../run/facts.ts";
import * as story from "../story.ts";

it("tells a run from the trigger to the final pull request", () => {
  const lines = facts.journalOf(story.finished).map((step) => eventLine(...step));
  expect(lines.filter(Boolean).join("\n")).toMatchInlineSnapshot(`
    "run 42/7-k3fa: “Join two tables” on main at aaaaaaaaaaaa
    brief proposal 1: 2 units
    brief ballot 1: approves 1 of 1
    brief elected, 2 units: u1, u2 ← u1
    branch quorum/7-k3fa is at aaaaaaaaaaaa
    u1 solution 1: version a, 1 changed line
    u1 solution 2: version a, 1 changed line
    u1 examination 1: version a, left as it is
    u1 vote 1: approves
    u1 vote 2: approves
    u1 elected 2–0, changes 1 call
    u1 pushed bbbbbbbbbbbb onto aaaaaaaaaaaa
    u1 pull request #12 opened
    u1 CI on bbbbbbbbbbbb: pending (no check named test yet)
    u1 CI on bbbbbbbbbbbb: green (test succeeded)
    u1 merged as cccccccccccc (1 of 2)
    u2 solution 1: version a, 1 changed line
    u2 solution 2: version a, 1 changed line
    u2 examination 1: version a, left as it is
    u2 vote 1: approves
    u2 vote 2: approves
    u2 elected 2–0, changes 2 calls
    u2 pushed dddddddddddd onto cccccccccccc
    u2 pull request #13 opened
    u2 CI on dddddddddddd: green (test succeeded)
    u2 merged as eeeeeeeeeeee (2 of 2)
    final pull request #14 opened"
  `);
});

it("tells a local run without words that suggest that something left the machine", () => {
  const lines = story.finished.flatMap(
    (event, i) => localEventLine(event, story.told(story.finished.slice(0, i + 1))) ?? [],
  );
  expect(lines.filter((line) => /push|pull request|\bCI\b|gate/.test(line))).toEqual([]);
  expect(lines).toContain("u1 committed as bbbbbbbbbbbb in the local copy");
  expect(lines).toContain("u1 merged as cccccccccccc (1 of 2) in the local copy");
});

it("writes no line break and no terminal control, whatever a text holds", () => {
  const run = story.told(story.planned);
  const because = "one\ntwo\u001b[2J\u0007";
  const line = eventLine({ kind: "failed", at: 0, because }, run);
  expect(line).toBe("failed: one two");
});

it("says what a verification found, and how often a try failed", () => {
  const run = story.told(story.planned);
  const verified = {
    kind: "verified",
    at: 0,
    unit: 0,
    attempt: 1,
    onto: story.commit("a"),
    verdict: "failed",
    because: "failed: adds up",
    tests: 3,
  } as const;
  const failure = {
    kind: "actionFailed",
    at: 0,
    key: "testBase",
    because: "no slot",
    outcome: "none",
    retryAfterMs: null,
    lasting: false,
  } as const;
  const tried = (times: number) =>
    story.told([...story.planned, ...Array.from({ length: times }, () => failure)]);
  expect([
    eventLine(verified, run),
    eventLine(failure, tried(1)),
    eventLine(failure, tried(3)),
  ]).toEqual([
    "u1 verification failed: failed: adds up",
    "error, retrying: no slot",
    "error (3 times), retrying: no slot",
  ]);
});

it("tells that one unit gets a new brief, and not that the run has one", () => {
  let run = facts.opened(story.plan, { vote: { replan: true } });
  const events = [
    ...story.failing(),
    ...facts.briefed(facts.planOf(facts.unit("u1")), { unit: 0 }),
  ];
  const lines = events.flatMap((told) =>
    facts.stepsOf(run, told).map(([event, after]) => eventLine(event, (run = after))),
  );
  expect(lines.slice(3).join("\n")).toMatchInlineSnapshot(`
    "u1 solution 4: spoiled (check): the test "sorts" fails
    u1 needs a new brief: 4 of 4 answers failed because the test "sorts" fails
    u1 proposal 1: 1 unit
    u1 ballot 1: approves 1 of 1
    u1 now at attempt 2"
  `);
});

it("tells nothing of bookkeeping", () => {
  const run = story.told(story.planned);
  expect(eventLine({ kind: "reserved", at: 0, microUsd: 1 }, run)).toBeNull();
});

it("writes money, durations and times of day", () => {
  expect([dollars(0), dollars(1234), dollars(1_234_567)]).toEqual(["$0.00", "$0.0012", "$1.23"]);
  expect([duration(900), duration(192_000), duration(7_500_000)]).toEqual([
    "1 s",
    "3 min 12 s",
    "2 h 5 min",
  ]);
  expect([utcTimeText(0), utcTimeText(43_385_999)]).toEqual(["00:00:00 UTC", "12:03:05 UTC"]);
});

it("counts as red only the new tests that fail today", () => {
  const tests = { ...facts.patch("t"), kind: "tests", red: true, cases: ["a", "b", "c"] } as const;
  const event = facts.answered({ unit: 0, attempt: 1 }, "tests", 0, { ...tests, redCases: 2 });
  expect(eventLine(event, story.told(story.planned))).toContain("3 new tests, 2 of them red on");
});
