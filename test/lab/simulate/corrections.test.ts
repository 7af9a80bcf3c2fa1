// The checks on voters' corrections notice each broken promise.
import { expect, it } from "vitest";
import { lostCorrections } from "../../../lab/simulate/corrections.ts";
import { approval, examine, objectTo, patchOf } from "../../../lab/simulate/examining.ts";
import { hub } from "../../../lab/simulate/hub.ts";
import type { Answer } from "../../../src/core/election/election.ts";
import { unsettledFlag, type Winner } from "../../../src/core/election/outcome.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";

const faulty = patchOf(["a"], "wrong");
const patch = examine(
  { purpose: "vote", versions: [faulty], suites: [], objections: [], withTests: false },
  { overlooks: false, isAmbiguous: false, known: [] },
);
const correction: Answer = { ...patch, kind: "code" };
const run = {
  started: { run: "1/7-a", config: { vote: { ballots: 3 } } },
  rule: { lead: 2 },
} as unknown as Run;

function violationsAfter(votes: readonly Answer[], change: Partial<Winner>, pushed = "right") {
  const github = hub(0);
  const examined = { findings: patch.examination?.findings };
  const won = { code: patch.edits, tests: [], flags: [], objections: [], examined, ...change };
  const events = [
    ...votes.map((answer, n) => ({ kind: "answered", sample: { role: "vote", n, answer } })),
    { kind: "decided", of: "code", outcome: { kind: "elected", won } },
    { kind: "pushed", head: github.commit(treeOf({ a: pushed }), [], "quorum") },
  ].map((event) => ({ ...event, unit: 0, attempt: 1 }) as Event);
  return lostCorrections(run, events, github);
}

const confirmed = [correction, approval, approval];

it("accepts a correction that has its lead, or that is flagged for a person", () => {
  expect(violationsAfter(confirmed, {})).toEqual([]);
  expect(violationsAfter([correction], { flags: [unsettledFlag] })).toEqual([]);
});

it.each([
  ["lacks the last correction", confirmed, { code: faulty.edits }, "wrong"],
  ["nobody else has checked", [approval, approval, correction], {}, "right"],
  ["lacks its lead", [approval, correction, approval], {}, "right"],
  ["does not name a fault", confirmed, { examined: undefined as never }, "right"],
  ["hides a voter's objection", [...confirmed, objectTo(patch), approval], {}, "right"],
  ["pushed another patch", confirmed, {}, "wrong"],
])("notices: %s", (says, votes, change, pushed) => {
  expect(violationsAfter(votes, change, pushed)).toContainEqual(expect.stringContaining(says));
});
